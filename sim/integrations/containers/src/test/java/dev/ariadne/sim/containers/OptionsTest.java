package dev.ariadne.sim.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.ariadne.sim.mysql.Product;
import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {
    @Test
    void paths_follow_the_rules_of_linux_on_every_host() {
        assertThat(ContainerFile.resolve("/data", "./conf//a.conf")).isEqualTo("/data/conf/a.conf");
        assertThat(ContainerFile.resolve("/data", "/etc/conf.d/")).isEqualTo("/etc/conf.d");
        assertThat(ContainerFile.resolve("/data", "../../a:b\\c")).isEqualTo("/a:b\\c");
        assertThat(ContainerFile.resolve("/data", "..")).isEqualTo("/");
    }

    @Test
    void postgres_command_overrides_its_files() {
        Given given = new Given(
                        "postgres",
                        "postgres",
                        "-c",
                        "config_file=/etc/pg.conf",
                        "--work-mem=2MB",
                        "-N",
                        "7",
                        "-csearch_path=a, b")
                .file(
                        "/etc/pg.conf",
                        "# comment\nWork_Mem 1MB\ncluster_name = 'it''s #1' # name\ninclude_dir 'conf.d'\ninclude_if_exists 'absent'\n")
                .file("/etc/conf.d/a.conf", "jit=on");

        assertThat(PostgresOptions.settings(given.configuration()))
                .containsOnly(
                        entry("work_mem", "2MB"),
                        entry("cluster_name", "it's #1"),
                        entry("jit", "on"),
                        entry("max_connections", "7"),
                        entry("search_path", "a, b"));
    }

    @Test
    void postgres_rejects_a_missing_file_an_invalid_line_and_an_unknown_argument() {
        Given given = new Given("postgres", "--config-file=/a");
        assertThatThrownBy(() -> PostgresOptions.settings(given.configuration()))
                .hasMessageStartingWith("The file /a is not in the container.");
        assertThatThrownBy(() ->
                        PostgresOptions.settings(given.file("/a", "x = 1 2").configuration()))
                .hasMessage("The file /a has the invalid line: x = 1 2");
        assertThatThrownBy(() ->
                        PostgresOptions.settings(given.file("/a", "include a").configuration()))
                .hasMessage("The file /a includes itself.");
        assertThatThrownBy(() -> PostgresOptions.settings(new Given("postgres", "-D", "/a=b").configuration()))
                .hasMessageContaining("'-D' is not supported");
    }

    @Test
    void initdb_gets_no_argument_that_names_a_real_file() {
        Given given = new Given("postgres").variable("POSTGRES_INITDB_ARGS", "-E UTF8 --locale 'C' -k --auth-host=md5");
        assertThat(PostgresOptions.initdbArguments(given.configuration()))
                .containsExactly("-EUTF8", "--locale=C", "-k");
        assertThat(given.differences)
                .containsExactly("The container postgres ignores the initdb argument --auth-host=md5.");

        for (String argument : List.of("--waldir=wal", "-kXwal", "--pwfile=secret", "folder")) {
            Configuration configuration =
                    given.variable("POSTGRES_INITDB_ARGS", argument).configuration();
            assertThatThrownBy(() -> PostgresOptions.initdbArguments(configuration))
                    .hasMessageContaining("is not supported");
        }
    }

    @Test
    void mysql_reads_the_sections_of_its_product_and_then_the_command() {
        Given given = new Given("mysql", "mysqld", "--max-connections", "17", "--skip-log-bin", "--sql_mode=")
                .file(
                        "/etc/mysql/conf.d/a.cnf",
                        "[mysqld]\ninit-connect = 'set @a = \"#\"; do 1' # why\n[mariadb]\nloose-own\n[client]\ndefault-character-set=utf8\n")
                .file("/etc/my.cnf", "; comment\n[server]\nfirst=1\n!include /etc/more\n")
                .file("/etc/more", "[mysqld]\nsecond = a b\n");

        MySqlOptions mysql = new MySqlOptions(given.configuration(), Product.MYSQL);
        assertThat(mysql.server)
                .map(String::valueOf)
                .containsExactly(
                        "first=1",
                        "second=a b",
                        "init_connect=set @a = \"#\"; do 1",
                        "max_connections=17",
                        "skip_log_bin",
                        "sql_mode=");
        assertThat(MySqlOptions.valueOf(mysql.client, "default_character_set")).contains("utf8");
        assertThat(new MySqlOptions(given.configuration(), Product.MARIADB).server)
                .map(String::valueOf)
                .contains("own");
    }

    @Test
    void mysql_needs_a_root_password_and_creates_a_user_only_with_a_password() {
        Given given = new Given("mysql").variable("MYSQL_USER", "clerk");
        assertThatThrownBy(() -> new MySqlImage(given.configuration(), Product.MYSQL))
                .hasMessageContaining("without MYSQL_ROOT_PASSWORD");

        given.variable("MYSQL_ROOT_PASSWORD", "old").variable("MARIADB_ROOT_PASSWORD", "it's");
        assertThat(new MySqlImage(given.configuration(), Product.MYSQL).accounts())
                .containsExactly("alter user root identified by 'old'");
        assertThat(new MySqlImage(given.configuration(), Product.MARIADB).accounts())
                .containsExactly("alter user root identified by 'it''s'");
    }

    @Test
    void redis_reads_its_file_before_its_arguments() {
        Given given = new Given("redis", "own.conf", "--save", "", "--requirepass", "a \"b", "--appendonly yes")
                .file("/data/own.conf", "# comment\n  Timeout 5\ninclude /more.conf\n")
                .file("/more.conf", "save 1 2");

        assertThat(RedisOptions.of(given.configuration()))
                .map(String::valueOf)
                .containsExactly("timeout 5", "save 1 2", "save \"\"", "requirepass \"a \\\"b\"", "appendonly yes");
    }

    @Test
    void redis_expands_the_variables_of_a_simple_shell_command() {
        Given given =
                new Given("redis", "sh", "-c", "exec redis-server --requirepass \"${KEY}\"").variable("KEY", "a b");
        assertThat(RedisOptions.of(given.configuration())).map(String::valueOf).containsExactly("requirepass \"a b\"");
        assertThatThrownBy(
                        () -> RedisOptions.of(new Given("redis", "sh", "-c", "redis-server & sleep 1").configuration()))
                .hasMessageContaining("is not supported");
    }

    @Test
    void only_the_image_of_bitnami_reads_the_password_variable() {
        assertThat(RedisOptions.of(new Given("bitnami/redis")
                        .variable("REDIS_PASSWORD", "pw")
                        .configuration()))
                .map(String::valueOf)
                .contains("requirepass pw", "appendonly yes");
        assertThat(RedisOptions.of(
                        new Given("redis").variable("REDIS_PASSWORD", "pw").configuration()))
                .isEmpty();
        assertThatThrownBy(() -> RedisOptions.of(new Given("bitnami/redis").configuration()))
                .hasMessageContaining("without REDIS_PASSWORD");
    }

    @Test
    void mongodb_takes_long_options_but_no_configuration_file() {
        assertThat(MongoImage.options(new Given("mongo", "--replSet", "rs", "--quiet", "--port=1").configuration()))
                .containsExactly(entry("replSet", "rs"), entry("quiet", "true"), entry("port", "1"));
        assertThatThrownBy(() -> MongoImage.options(new Given("mongo", "--config", "/a").configuration()))
                .hasMessageContaining("'--config' is not supported");
    }
}
