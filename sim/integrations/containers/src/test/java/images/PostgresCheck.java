package images;

import static images.Containers.container;
import static images.Containers.differences;
import static images.Containers.file;
import static images.Containers.isSet;
import static images.Containers.query;
import static images.Containers.rejection;
import static images.Containers.restart;
import static images.Containers.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.junit.OnMachine;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

@Tag("live")
@OnMachine
class PostgresCheck {
    private static final String URL = "jdbc:postgresql://localhost:%d/shop?user=shop&password=pw";
    private static final String FIRST_WORD = "select min(n) from (values ('Pear'), ('apple')) t(n)";

    private static GenericContainer<?> postgres(String image) {
        return container(image, 5432, "POSTGRES_USER=shop", "POSTGRES_PASSWORD=pw");
    }

    @Test
    void cluster_has_the_locale_roles_and_passwords_of_the_image() throws Exception {
        GenericContainer<?> db =
                postgres("postgres:9.6").withEnv("TZ", "Asia/Tokyo").withEnv("POSTGRES_PASWORD", "x");
        db.start();

        assertThat(query(db, URL, FIRST_WORD)).isEqualTo("apple");
        assertThat(query(db, URL, "select 'B' > 'a' collate \"en_US.utf8\"")).isEqualTo("t");
        assertThat(query(db, URL, "select string_agg(rolname, ',') from pg_roles where rolname !~ '^pg_'"))
                .isEqualTo("shop");
        assertThatThrownBy(() -> query(db, URL + "x", "select 1"))
                .hasMessageContaining("password authentication failed");
        assertThatThrownBy(() -> query(db, URL.replace("=shop", "=other"), "select 1"))
                .hasMessageContaining("password authentication failed");
        assertThat(shell(db, "psql -U shop -Atc 'show timezone'")).isEqualTo("Asia/Tokyo\n");
        assertThat(differences())
                .contains("instead of version 9.", "ignores the variable POSTGRES_PASWORD.")
                .hasLineCount(2);
    }

    @Test
    void alpine_and_initdb_arguments_change_the_locale() throws Exception {
        GenericContainer<?> alpine = postgres("postgres:15-alpine");
        GenericContainer<?> latin =
                postgres("postgres").withEnv("POSTGRES_INITDB_ARGS", "-E LATIN1 --locale='C' --data-checksums");
        alpine.start();
        latin.start();

        assertThat(query(alpine, URL, FIRST_WORD)).isEqualTo("Pear");
        assertThat(query(latin, URL, "select current_setting('server_encoding') || current_setting('data_checksums')"))
                .isEqualTo("LATIN1on");
    }

    @Test
    void scripts_run_through_psql_and_bash_before_a_restart() throws Exception {
        GenericContainer<?> db = postgres("postgres:15").withEnv("OTHER_DATABASE", "audit");
        file(db, "1.sql", """
                create user app password 'own';
                create database app owner app;
                create table item (name text);
                copy item from stdin;
                Äpfel
                \\.
                \\copy item from '/data.csv' csv
                alter system set work_mem = '7MB';
                alter system set wal_level = logical;
                alter system set logging_collector = on;
                create schema hidden;
                set search_path = hidden;
                \\connect app
                select format('create table %I ()', 't' || n) from generate_series(1, 2) n \\gexec
                """);
        file(db, "2.sql.gz", "insert into item select current_user");
        file(db, "3.sh", """
                #!/bin/bash
                psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" <<-EOSQL
                create database $OTHER_DATABASE;
                EOSQL
                """);
        file(db, "4.sh", "docker_process_sql <<<\"insert into item values ('sourced')\"");
        file(db, "README.md", "not SQL");
        file(db, "/data.csv", "pear\n");
        db.start();

        assertThat(query(db, URL, "select string_agg(name, ' ') from item")).isEqualTo("Äpfel pear shop sourced");
        assertThat(query(db, URL, "show work_mem")).isEqualTo("7MB");
        assertThat(query(db, URL, "show wal_level")).isEqualTo("logical");
        assertThat(query(db, URL.replace("/shop", "/audit"), "select 1")).isEqualTo("1");
        assertThat(query(
                        db,
                        "jdbc:postgresql://localhost:%d/app?user=app&password=own",
                        "select count(*) from pg_tables where tablename ~ '^t[12]'"))
                .isEqualTo("2");
        assertThat(differences())
                .contains("ignores the setting logging_collector.")
                .doesNotContain("OTHER_DATABASE");
    }

    /** {@code .ci/checks/images} also runs this test with an installation that lacks the clients. */
    @Test
    void plain_scripts_and_readiness_checks_need_no_client() throws Exception {
        GenericContainer<?> db = postgres("postgres:15");
        file(db, "1.sql", "create schema audit; set search_path = audit;");
        file(db, "2.sql", "create table item (id int);");
        db.start();

        assertThat(query(db, URL, "select schemaname || ' ' || tableowner from pg_tables where tablename = 'item'"))
                .isEqualTo("public shop");
        assertThat(shell(db, "pg_isready -U shop")).contains("accepting connections");
        assertThat(differences().contains("as one transaction")).isEqualTo(isSet("images.noClients"));
    }

    @Test
    void failing_script_is_reported_with_its_error() {
        Map<String, String> password = Map.of("POSTGRES_PASSWORD", "pw");
        assertThat(rejection("postgres", "a", password, "a.sql", "select 1;\ncreate tabel t ();"))
                .contains("a.sql:2: ERROR:  syntax error at or near \"tabel\"");
        assertThat(rejection("postgres", "b", password, "b.sh", "echo x >> $PGDATA/pg_hba.conf"))
                .contains("data directory");
        assertThat(rejection("postgres", "c", password, "c.sh", "absent-tool"))
                .contains("absent-tool: command not found");
        assertThat(rejection("postgres", "d", Map.of(), "d.sql", ""))
                .contains("does not start without POSTGRES_PASSWORD");
    }

    @Test
    void configuration_file_applies_and_commands_return_their_results() throws Exception {
        GenericContainer<?> db = container("postgres:15", 5433, "POSTGRES_PASSWORD=pw")
                .withCommand("-c", "config_file=/etc/pg.conf", "-p", "5433");
        file(
                db,
                "/etc/pg.conf",
                "listen_addresses = '*'\nlock_timeout = 3s # short\nlog_directory = logs\nlc_monetary = 'en_US.utf8'\n");
        db.waitingFor(Wait.forSuccessfulCommand("pg_isready -U postgres")).start();
        db.copyFileToContainer(
                Transferable.of("create table late (id int); insert into late values (7);"), "/tmp/late.sql");

        shell(
                db,
                "psql -U postgres -f /tmp/late.sql && pg_dump -U postgres -Fc -f /tmp/dump && psql -U postgres -c 'drop table late'");
        shell(db, "pg_restore -U postgres -d postgres /tmp/dump");
        assertThat(shell(db, "psql -U postgres -Atc \"select upper('größe')\"")).isEqualTo("GRÖßE\n");
        restart(db);
        String url = "jdbc:postgresql://localhost:%d/postgres?user=postgres&password=pw";
        assertThat(query(db, url, "select id || ' ' || current_setting('lock_timeout') from late"))
                .isEqualTo("7 3s");
        ExecResult failed = db.execInContainer("psql", "-c", "select 1");
        assertThat(failed.getExitCode()).isEqualTo(2);
        assertThat(failed.getStderr()).contains("role \"root\" does not exist");
        assertThat(differences()).contains("ignores the setting log_directory.");
    }

    /** {@code .ci/checks/images} runs this test with and without the extension. */
    @Test
    void postgis_is_created_or_is_reported_as_missing() throws Exception {
        GenericContainer<?> db = postgres("postgis/postgis:15-3.3");
        db.start();

        if (isSet("images.postgis") || !differences().contains("lacks")) {
            assertThat(query(db, URL, "select round(st_x(st_transform('SRID=4326;POINT(1 0)'::geometry, 3857)))"))
                    .isEqualTo("111319");
        } else {
            assertThat(differences()).contains("lacks the extension postgis");
        }
    }

    /** {@code .ci/checks/images} runs this test with and without the extension. */
    @Test
    void pgvector_works_or_is_reported_as_missing() throws Exception {
        GenericContainer<?> db = postgres("pgvector/pgvector:pg15");
        db.start();

        if (isSet("images.pgvector") || !differences().contains("lacks")) {
            query(
                    db,
                    URL,
                    "create extension vector; create table item (v vector(2)); create index on item using hnsw (v vector_l2_ops)");
            query(db, URL, "insert into item values ('[0,0]'), ('[3,4]')");
            assertThat(query(db, URL, "select v from item order by v <-> '[3,3]' limit 1"))
                    .isEqualTo("[3,4]");
        } else {
            assertThat(differences())
                    .containsPattern(
                            "lacks the extension vector, so install it \\(apt-get install postgresql-\\d+-pgvector\\)");
        }
    }
}
