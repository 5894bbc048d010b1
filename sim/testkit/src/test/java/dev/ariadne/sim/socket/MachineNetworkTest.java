package dev.ariadne.sim.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import programs.NetworkRoles;

class MachineNetworkTest {
    @Test
    void server_on_the_loopback_address_is_unreachable_from_other_machines() {
        assertThat(output(sim -> {
                    start(sim, "server", "answer-and-reset", "127.0.0.1");
                    start(sim, "client", "request");
                }))
                .containsExactly("2 responses: java.net.ConnectException: Connection refused");
    }

    @Test
    void reset_does_not_overtake_data() {
        assertThat(output(sim -> {
                    start(sim, "server", "answer-and-reset", "server");
                    start(sim, "client", "request");
                }))
                .containsExactly("2 responses: 200");
    }

    @Test
    void multicast_reaches_only_connected_members() {
        assertThat(output(sim -> {
                    start(sim, "member", "receive", "join");
                    start(sim, "other", "receive");
                    Machine isolated = start(sim, "isolated", "receive", "join");
                    start(sim, "sender", "send", "239.1.2.3").disconnect(isolated);
                }))
                .containsExactly("1 from sender");
    }

    @ParameterizedTest
    @ValueSource(strings = {"255.255.255.255", "10.0.255.255"})
    void broadcast_reaches_all_connected_machines(String address) {
        assertThat(output(sim -> {
                    start(sim, "one", "receive");
                    start(sim, "two", "receive");
                    Machine isolated = start(sim, "isolated", "receive");
                    start(sim, "sender", "send", address).disconnect(isolated);
                }))
                .containsExactlyInAnyOrder("1 from sender", "2 from sender");
    }

    @Test
    void reachability_follows_partitions() {
        assertThat(output(sim -> {
                    Machine server = start(sim, "server", "receive");
                    start(sim, "near", "ping");
                    start(sim, "far", "ping").disconnect(server);
                }))
                .containsExactly("2 reachable: true", "3 reachable: false");
    }

    @Test
    void name_server_resolves_machine_names() {
        assertThat(output(sim -> start(sim, "server", "resolve")))
                .containsExactly(
                        "1 address: A: 10.0.0.1",
                        "1 IPv6: 0",
                        "1 name: PTR: server.",
                        "1 unknown: NameNotFoundException");
    }

    @Test
    void name_server_survives_malformed_queries() {
        NameServer server = new NameServer(new HostNames());
        assertThat(server.respond(new byte[5])).isNull();
        byte[] truncatedName = {0, 7, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 9, 'a'};
        assertThat(server.respond(truncatedName)).hasSize(12).startsWith(0, 7, 0x84, 0x81);
    }

    private static Machine start(Sim sim, String name, String... arguments) {
        return Played.once(sim, name, NetworkRoles.class, arguments);
    }

    private static List<String> output(Simulation setUp) {
        Played played = Played.of(7, sim -> {
            setUp.run(sim);
            sim.runFor(Duration.ofSeconds(10));
        });
        assertThat(played.violation()).isNull();
        return played.printed();
    }
}
