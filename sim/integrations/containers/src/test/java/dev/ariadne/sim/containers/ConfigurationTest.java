package dev.ariadne.sim.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigurationTest {
    @Test
    void image_is_recognized_with_any_registry_tag_or_digest() {
        assertThat(ServerKind.of("localhost:5000/library/postgres:18")).contains(ServerKind.POSTGRES);
        assertThat(ServerKind.of("pgvector/pgvector:pg17")).contains(ServerKind.POSTGRES);
        assertThat(ServerKind.of("valkey/valkey@sha256:abc")).contains(ServerKind.REDIS);
        assertThat(ServerKind.of("postgres-exporter")).isEmpty();
        assertThat(ServerKind.of("bitnami/postgresql")).isEmpty();
    }

    @Test
    void another_publisher_is_reported_but_a_mirror_is_not() {
        for (String image : List.of(
                "postgres",
                "mirror.test:5000/postgres:15",
                "public.ecr.aws/docker/library/postgres",
                "docker.io/postgis/postgis")) {
            Given given = new Given(image);
            ServerKind.POSTGRES.notePublisher(given.configuration());
            assertThat(given.differences).isEmpty();
        }
        Given other = new Given("sakiladb/postgres:15");
        ServerKind.POSTGRES.notePublisher(other.configuration());
        assertThat(other.differences)
                .containsExactly(
                        "The container sakiladb/postgres:15 runs like the image postgres, without any data, scripts or settings that sakiladb has added.");
    }

    @Test
    void version_comes_from_the_tag() {
        assertThat(List.of(
                        "mysql:8.0.36-debian",
                        "postgres:15-alpine3.20",
                        "pgvector/pgvector:0.8.0-pg17",
                        "postgis/postgis:16-3.4",
                        "redis:alpine3.20",
                        "host:5000/redis"))
                .map(image -> ImageName.of(image).version())
                .containsExactly("8.0.36", "15", "17", "16", "", "");
        assertThat(KafkaImage.versionOf(ImageName.of("confluentinc/cp-kafka:7.6.1")))
                .isEqualTo("3");
        assertThat(KafkaImage.versionOf(ImageName.of("apache/kafka:4.1.0"))).isEqualTo("4.1.0");
    }

    @Test
    void another_or_an_unknown_major_version_is_reported() {
        Given given = new Given("db");
        Configuration configuration = given.configuration();
        configuration.compareVersions("A", "15.18", "15.2", 1);
        configuration.compareVersions("B", "8.4.1", "8", 2);
        configuration.compareVersions("C", "10.11.2", "10.1.48", 2);
        configuration.compareVersions("D", "7.0", "", 1);

        assertThat(given.differences)
                .containsExactly(
                        "The container db runs C 10.11.2 instead of version 10.1.",
                        "The container db runs D 7.0. Its tag does not say which version the image has.");
    }

    @Test
    void variables_and_files_that_nothing_reads_are_reported() {
        Given given = new Given("db")
                .variable("KEY_FILE", "/key")
                .variable("TYPO", "1")
                .variable("OF_SCRIPT", "1")
                .file("/key", "secret\n")
                .file("/etc/db.conf", "");
        Configuration configuration = given.configuration();

        assertThat(configuration.variableOrFile("KEY")).contains("secret");
        configuration.readVariablesOf("echo $OF_SCRIPT");
        configuration.noteUnread();
        assertThat(given.differences)
                .containsExactly(
                        "The container db ignores the variable TYPO.",
                        "The container db does not give its server these files: /etc/db.conf.");
    }

    @Test
    void scripts_are_sorted_and_other_files_are_left_out() {
        Given given = new Given("db");
        List.of("2.sh", "10.sql.gz", "1.sql", "notes.txt", ".hidden.sql", "sub/3.sql")
                .forEach(name -> given.file(Configuration.INIT_SCRIPTS + name, ""));

        assertThat(given.configuration().initScripts().keySet())
                .map(path -> path.substring(Configuration.INIT_SCRIPTS.length()))
                .containsExactly("1.sql", "10.sql.gz", "2.sh");
    }

    @Test
    void command_must_start_the_server() {
        assertThat(new Given("db", "docker-entrypoint.sh", "/usr/bin/db", "-x")
                        .configuration()
                        .arguments("db"))
                .containsExactly("-x");
        assertThatThrownBy(
                        () -> new Given("db", "sh", "-c", "db").configuration().arguments("db"))
                .hasMessage("The command 'sh -c db' is not supported. Start the server directly.");
    }

    @Test
    void words_are_split_as_in_a_shell() {
        assertThat(ShellWords.split(" a\\ b --x=\"1 \\\"2\\n\" '' 'c\\'d"))
                .containsExactly("a b", "--x=1 \"2\\n", "", "c\\d");
        assertThatThrownBy(() -> ShellWords.split("a 'b")).hasMessage("A quote is not closed in: a 'b");
    }
}
