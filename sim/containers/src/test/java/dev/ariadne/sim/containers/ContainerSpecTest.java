package dev.ariadne.sim.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContainerSpecTest {
    @Test
    void image_is_recognized_with_any_registry_tag_or_digest() {
        assertThat(ServerKind.of("localhost:5000/library/postgres:18")).contains(ServerKind.POSTGRES);
        assertThat(ServerKind.of("valkey/valkey@sha256:abc")).contains(ServerKind.REDIS);
        assertThat(ServerKind.of("postgres-exporter")).isEmpty();
    }

    @Test
    void command_is_split_into_options_and_a_shell_is_rejected() {
        assertThat(withCommand("redis-server", "--maxmemory", "1mb", "--appendonly", "yes")
                        .options("redis-server", "(?:^| )--"))
                .containsExactly("maxmemory 1mb", "appendonly yes");
        assertThatThrownBy(() -> withCommand("sh", "-c", "redis-server").options("redis-server", "--"))
                .hasMessage("The command 'sh -c redis-server' is not supported.");
    }

    @Test
    void sql_scripts_run_in_the_order_of_their_names_and_a_shell_script_is_rejected() {
        String folder = ServerKind.INIT_SCRIPTS;
        assertThat(withFiles(Map.of(folder + "2.sql", "second", folder + "1.sql", "first", "/other.sql", "no"))
                        .sqlScripts())
                .containsExactly("first", "second");
        assertThatThrownBy(() -> withFiles(Map.of(folder + "a.sh", "")).sqlScripts())
                .hasMessageContaining("Only plain SQL");
    }

    private static ContainerSpec withCommand(String... words) {
        return new ContainerSpec(List.of(words), Map.of(), Map.of());
    }

    private static ContainerSpec withFiles(Map<String, String> files) {
        return new ContainerSpec(List.of(), Map.of(), files);
    }
}
