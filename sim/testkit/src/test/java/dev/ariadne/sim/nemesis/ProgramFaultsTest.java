package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Simulator;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks the plan lines for event-driven programs. In each test, node 1 sends the PINGs 0 to 7 at intervals of 20 ms. */
class ProgramFaultsTest {
    private static final long MILLI = PingRing.MILLI;

    @Test
    void a_drop_hits_only_the_given_number_of_messages_with_its_label() throws IOException {
        assertThat(PingRing.replay("10000000 drop from=1,3 to=2 label=PING count=2 for=100000000")
                        .numbers())
                .containsExactly(0, 3, 4, 5, 6, 7);
        assertThat(PingRing.replay("10000000 drop from=1,3 to=2 label=PONG count=0 for=100000000")
                        .numbers())
                .hasSize(8);
        assertThat(PingRing.replay("10000000 drop from=1 to=2 label=* count=0 for=100000000")
                        .numbers())
                .containsExactly(0, 6, 7);
    }

    @Test
    void later_messages_overtake_a_delayed_one() throws IOException {
        assertThat(PingRing.replay("10000000 delay from=1 to=2 label=PING count=1 for=60000000")
                        .numbers())
                .containsExactly(0, 2, 3, 1, 4, 5, 6, 7);
        assertThat(PingRing.replay("10000000 late-delivery from=1 to=2 for=60000000")
                        .numbers())
                .containsExactly(0, 2, 3, 1, 4, 5, 6, 7);
    }

    @Test
    void a_duplicate_arrives_when_all_faults_end() throws IOException {
        assertThat(PingRing.replay("10000000 duplicate from=1 to=2 label=PING count=1 for=900000000")
                        .numbers())
                .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 1);
    }

    @Test
    void a_short_fault_does_not_take_messages_from_a_longer_one() throws IOException {
        PingRing ring = PingRing.replay(
                "9000000 delay from=1 to=2 label=* count=0 for=20000000",
                "10000000 drop from=1 to=2 label=* count=0 for=100000000");
        assertThat(ring.numbers()).containsExactly(0, 6, 7);
    }

    @Test
    void a_release_starts_a_delayed_job() throws IOException {
        PingRing run = PingRing.replay("10000000 delay-job node=2 for=100000000", "50000000 release node=2");
        assertThat(run.results.get(1)).isBetween(50 * MILLI, 52 * MILLI);
        assertThat(run.results).hasSameSizeAs(run.pings);
    }

    @Test
    void a_release_delivers_the_held_messages_and_the_fault_continues() throws IOException {
        PingRing ring = PingRing.replay(
                "10000000 delay from=1 to=2 label=PING count=0 for=80000000", "50000000 release node=2");
        assertThat(ring.pings.subList(1, 5))
                .extracting(ping -> ping.arrived() / MILLI)
                .containsExactly(50L, 50L, 90L, 90L);
    }

    @Test
    void a_recovery_ends_the_outages_of_only_its_node() throws IOException {
        String cut = "10000000 cut-link from=1 to=2 for=100000000";
        assertThat(PingRing.replay(cut, "50000000 recover node=2").numbers()).containsExactly(0, 3, 4, 5, 6, 7);
        assertThat(PingRing.replay(cut, "50000000 recover node=3").numbers()).containsExactly(0, 6, 7);
        assertThat(PingRing.replay("10000000 crash node=2 kind=PROCESS_KILL down=100000000", "50000000 recover node=2")
                        .numbers())
                .containsExactly(0, 3, 4, 5, 6, 7);
    }

    @Test
    void a_fault_at_a_handler_delays_the_job_of_that_handler_while_the_loop_continues() throws IOException {
        PingRing ring = PingRing.replay(
                "10000000 at-handler node=2 handler=receive:PING>job inject=delay-job node=2 for=50000000");
        assertThat(ring.pings).hasSize(8).allMatch(ping -> ping.delay() < 6 * MILLI);
        assertThat(ring.results.get(1) - ring.pings.get(1).arrived()).isBetween(50 * MILLI, 53 * MILLI);
    }

    @Test
    void a_line_whose_handler_never_occurs_leaves_the_plan() throws IOException {
        PingRing ring =
                PingRing.replay("10000000 at-handler node=2 handler=timer>VOTE inject=pause node=2 for=50000000");
        assertThat(Simulator.of(ring.sim()).plan().faults()).isEmpty();
    }

    @Test
    void a_report_describes_the_handler_and_the_messages() {
        Fault line = FaultText.read(
                "at-handler node=2 handler=receive:PUT>job,ACK inject=delay from=2 to=1,3 label=ACK count=1 for=5000000");
        assertThat(FaultDescription.of(line, id -> "node " + id))
                .isEqualTo(
                        "when node 2 receives PUT and submits a job and sends ACK: the next ACK message from node 2 to {node 1, node 3} is held back for 5 ms");
    }
}
