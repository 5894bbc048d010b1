package dev.ariadne.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs on a machine, because the simulated daemon exists only there. No test starts a server. */
@OnMachine
@Tag("live")
@Tag("rotated")
class ComposeFileTest {
    @Test
    void services_follow_their_dependencies_and_profiles() throws IOException {
        ComposeFile file = compose("""
                services:
                  app: {image: redis, depends_on: [db]}
                  db: {image: postgres}
                  tools: {image: mongo, profiles: [debug]}
                """);

        assertThat(file.select(List.of(), List.of())).containsExactly("db", "app");
        assertThat(file.select(List.of(), List.of("debug"))).containsExactly("db", "app", "tools");
        assertThat(file.select(List.of("tools"), List.of())).containsExactly("tools");
        assertThatThrownBy(() -> file.select(List.of("web"), List.of()))
                .hasMessage("The Compose file has no service 'web'.");
    }

    @Test
    void variables_come_from_the_env_file_or_their_defaults() throws IOException {
        Files.writeString(Path.of("/tmp/.env"), "# comment\nexport TAG='16'\nEMPTY=\n");
        ComposeFile file = compose("""
                services:
                  db:
                    image: postgres:${TAG}
                    environment: ["A=${EMPTY:-a}", "B=${EMPTY-b}", "C=${ABSENT-c}", "D=$$TAG"]
                """);

        assertThat(file.imageOf("db")).isEqualTo("postgres:16");
        assertThat(file.createContainer("db").environment)
                .containsOnly(entry("A", "a"), entry("B", ""), entry("C", "c"), entry("D", "$TAG"));
    }

    @Test
    void later_file_adds_to_the_environment_and_replaces_the_command() throws IOException {
        Container container = compose(
                        "services: {cache: {image: redis, command: redis-server, environment: {A: '1', B: '1'}}}",
                        "services: {cache: {command: \"redis-server --save ''\", environment: {B: '2'}}}")
                .createContainer("cache");

        assertThat(container.environment).containsOnly(entry("A", "1"), entry("B", "2"));
        assertThat(container.command).containsExactly("redis-server", "--save", "");
    }

    @Test
    void mounted_files_are_read_and_keys_without_an_effect_are_reported() throws IOException {
        Files.writeString(Files.createDirectories(Path.of("/tmp/conf/sub")).resolve("a.conf"), "");
        Container container = compose("""
                services:
                  db:
                    image: postgres
                    mem_limit: 1g
                    volumes: [./conf:/etc/own:ro, ./conf:/var/lib/postgresql/data, conf:/cache]
                """).createContainer("db");

        assertThat(container.files).containsOnlyKeys("/etc/own/sub/a.conf");
        assertThat(TestMachine.current().orElseThrow().differences())
                .containsExactly(
                        "The container postgres ignores Docker's setting mem_limit.",
                        "The container postgres neither reads nor keeps any data in its volume at /var/lib/postgresql/data.",
                        "The container postgres neither reads nor keeps any data in its volume at /cache.");
    }

    @Test
    void any_use_of_docker_keeps_a_test_off_the_plain_jvm() {
        TestMachine test = TestMachine.current().orElseThrow();
        assertThat(test.usesDocker()).isFalse();

        assertThat(new DockerCommand()
                        .apply(List.of("docker", "inspect", "absent"))
                        .exitValue())
                .isZero();
        assertThat(Daemon.INSTANCE.all()).isEmpty();
        assertThat(test.usesDocker()).isTrue();
    }

    private static ComposeFile compose(String... texts) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String text : texts) {
            files.add(Files.writeString(Path.of("/tmp/compose" + files.size() + ".yaml"), text));
        }
        return new ComposeFile(files);
    }
}
