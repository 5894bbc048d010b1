package dev.ariadne.sim.stack;

import static dev.ariadne.sim.stack.StackRig.MILLI;
import static dev.ariadne.sim.stack.StackRig.SECOND;
import static dev.ariadne.sim.stack.StackRig.read;
import static dev.ariadne.sim.stack.StackRig.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class TcpConnectionTest {
    private static final HostPort SERVER = new HostPort(2, 80);

    private final StackRig rig = new StackRig();

    private static void assertFails(String message, IoCall call) {
        assertThatThrownBy(call::run).isInstanceOf(SocketException.class).hasMessage(message);
    }

    private interface IoCall {
        void run() throws IOException;
    }

    // Connecting.

    @Test
    void a_handshake_takes_three_packets_and_an_idle_connection_sends_nothing() throws IOException {
        int before = rig.story.size();
        TcpConnection[] ends = rig.connect();
        int port = ends[0].local().port();
        assertThat(rig.sentSince(before))
                .containsExactly("SYN " + port + ">80", "SYN-ACK 80>" + port, "ACK " + port + ">80");
        assertThat(ends[1].remote()).isEqualTo(ends[0].local());
        rig.run(2 * SECOND);
        long steps = rig.world.steps();
        rig.run(3600 * SECOND);
        assertThat(rig.world.steps()).isEqualTo(steps);
    }

    @Test
    void connecting_to_a_port_without_a_listener_is_refused() throws IOException {
        TcpConnection client = rig.stack(1).connect(SERVER);
        assertThat(client.finishConnect()).isFalse();
        rig.run(MILLI);
        assertThatThrownBy(client::finishConnect)
                .isInstanceOf(ConnectException.class)
                .hasMessage("Connection refused");
        assertThat(client.isFailed()).isTrue();
    }

    @Test
    void connecting_to_an_unresponsive_host_times_out_after_two_minutes() throws IOException {
        rig.crash(2);
        TcpConnection client = rig.stack(1).connect(SERVER);
        assertThat(rig.runUntil(client::isFailed, 200 * SECOND)).isBetween(126 * SECOND, 128 * SECOND);
        assertThatThrownBy(client::finishConnect)
                .isInstanceOf(ConnectException.class)
                .hasMessage("Connection timed out");
    }

    @Test
    void lost_handshake_packets_are_retransmitted() throws IOException {
        TcpListener listener = rig.stack(2).bind(80).listen(50);
        rig.network.cut(1, 2);
        TcpConnection client = rig.stack(1).connect(SERVER);
        rig.run(500 * MILLI);
        rig.network.mend(1, 2);
        rig.network.cut(2, 1);
        rig.run(SECOND);
        rig.network.mend(2, 1);
        rig.run(3 * SECOND);
        assertThat(client.finishConnect()).isTrue();
        assertThat(listener.pending()).isEqualTo(1);
    }

    @Test
    void a_client_that_finds_the_backlog_full_connects_after_an_accept() throws IOException {
        TcpListener listener = rig.stack(2).bind(80).listen(2);
        for (int i = 0; i < 2; i++) {
            rig.stack(1).connect(SERVER);
        }
        rig.run(MILLI);
        TcpConnection third = rig.stack(3).connect(SERVER);
        rig.run(10 * SECOND);
        assertThat(listener.pending()).isEqualTo(2);
        assertThat(third.finishConnect()).isFalse();
        assertThat(listener.accept()).isNotNull();
        rig.run(10 * SECOND);
        assertThat(third.finishConnect()).isTrue();
        assertThat(listener.pending()).isEqualTo(2);
    }

    @Test
    void a_port_has_one_owner_at_a_time() throws IOException {
        TcpPort port = rig.stack(2).bind(80);
        assertThatThrownBy(() -> rig.stack(2).bind(80))
                .isInstanceOf(BindException.class)
                .hasMessage("Address already in use");
        TcpListener listener = port.listen(1);
        assertThatThrownBy(() -> rig.stack(2).bind(80)).isInstanceOf(BindException.class);
        listener.close();
        rig.stack(2).bind(80).close();
        rig.stack(2).bind(80);
    }

    @Test
    void a_port_is_free_again_once_its_connection_has_ended() throws IOException {
        TcpListener listener = rig.stack(2).bind(80).listen(1);
        TcpConnection client = rig.stack(1).bind(5000).connect(SERVER);
        rig.run(MILLI);
        client.close();
        assertThatThrownBy(() -> rig.stack(1).bind(5000)).isInstanceOf(BindException.class);
        TcpConnection server = listener.accept();
        assertThat(server).isNotNull();
        server.close();
        rig.run(100 * MILLI);
        rig.stack(1).bind(5000);
    }

    @Test
    void both_ends_may_connect_at_the_same_time() throws IOException {
        TcpConnection one = rig.stack(1).bind(5000).connect(new HostPort(2, 6000));
        TcpConnection other = rig.stack(2).bind(6000).connect(new HostPort(1, 5000));
        rig.run(MILLI);
        assertThat(one.finishConnect()).isTrue();
        assertThat(other.finishConnect()).isTrue();
        write(one, "hello");
        write(other, "hi");
        rig.run(MILLI);
        assertThat(read(one)).isEqualTo("hi");
        assertThat(read(other)).isEqualTo("hello");
    }

    @Test
    void a_port_may_connect_to_itself_as_on_linux() throws IOException {
        TcpConnection self = rig.stack(1).bind(5000).connect(new HostPort(1, 5000));
        rig.run(MILLI);
        assertThat(self.finishConnect()).isTrue();
        write(self, "echo");
        self.shutdownOutput();
        rig.run(MILLI);
        assertThat(read(self)).isEqualTo("echo|");
    }

    // Data.

    @Test
    void an_acknowledgement_is_piggybacked_on_the_response() throws IOException {
        TcpConnection[] ends = rig.connect();
        int port = ends[0].local().port();
        int before = rig.story.size();
        write(ends[0], "request");
        rig.run(MILLI);
        assertThat(read(ends[1])).isEqualTo("request");
        write(ends[1], "answer!!");
        rig.run(SECOND);
        assertThat(read(ends[0])).isEqualTo("answer!!");
        assertThat(rig.sentSince(before))
                .containsExactly("DATA " + port + ">80 7 bytes", "DATA 80>" + port + " 8 bytes", "ACK " + port + ">80");
    }

    @Test
    void small_writes_are_coalesced_unless_no_delay_is_set() throws IOException {
        TcpConnection[] ends = rig.connect();
        int before = rig.story.size();
        for (int i = 0; i < 5; i++) {
            write(ends[0], "x");
        }
        rig.run(SECOND);
        assertThat(rig.sentSince(before)).hasSize(4);
        assertThat(read(ends[1])).isEqualTo("xxxxx");
        ends[0].noDelay(true);
        int then = rig.story.size();
        for (int i = 0; i < 5; i++) {
            write(ends[0], "x");
        }
        assertThat(rig.sentSince(then)).hasSize(5);
    }

    @Test
    void full_buffers_stall_the_writer_until_the_reader_reads() throws IOException {
        TcpConnection[] ends = rig.connect();
        byte[] much = new byte[100_000];
        int written = 0;
        for (int i = 0; i < 100; i++) {
            written += ends[0].write(much, 0, much.length);
            rig.run(10 * MILLI);
        }
        assertThat(written).isEqualTo(128 << 10);
        assertThat(ends[0].isWritable()).isFalse();
        assertThat(ends[1].available()).isEqualTo(64 << 10);
        rig.run(3600 * SECOND);
        assertThat(ends[0].isConnected()).isTrue();
        int[] woken = {0};
        ends[0].onChange(() -> woken[0]++);
        assertThat(ends[1].read(new byte[40_000], 0, 40_000)).isEqualTo(40_000);
        rig.run(100 * MILLI);
        assertThat(woken[0]).isPositive();
        assertThat(ends[0].isWritable()).isTrue();
        assertThat(ends[1].available()).isEqualTo(64 << 10);
    }

    @Test
    void a_probe_recovers_from_a_lost_window_update() throws IOException {
        TcpConnection[] ends = rig.connect();
        byte[] much = new byte[128 << 10];
        ends[0].write(much, 0, much.length);
        rig.run(100 * MILLI);
        ends[0].write(much, 0, much.length);
        rig.run(SECOND);
        rig.network.cut(2, 1);
        assertThat(ends[1].read(much, 0, much.length)).isEqualTo(64 << 10);
        rig.run(MILLI);
        rig.network.mend(2, 1);
        rig.run(5 * SECOND);
        assertThat(ends[1].available()).isPositive();
    }

    @Test
    void a_cut_delays_data_but_does_not_lose_it() throws IOException {
        TcpConnection[] ends = rig.connect();
        rig.network.cut(1, 2);
        write(ends[0], "late");
        rig.run(60 * SECOND);
        assertThat(read(ends[1])).isEmpty();
        rig.network.mend(1, 2);
        assertThat(rig.runUntil(() -> ends[1].available() > 0, 120 * SECOND)).isGreaterThan(SECOND);
        assertThat(read(ends[1])).isEqualTo("late");
    }

    @Test
    void a_connection_with_unacknowledged_data_times_out_after_fifteen_minutes() throws IOException {
        TcpConnection[] ends = rig.connect();
        rig.network.cut(1, 2);
        write(ends[0], "lost");
        assertThat(rig.runUntil(ends[0]::isFailed, 2000 * SECOND)).isEqualTo(900 * SECOND);
        assertFails("Connection timed out", () -> read(ends[0]));
        assertFails("Broken pipe", () -> write(ends[0], "more"));
        assertThat(ends[1].isConnected()).isTrue();
    }

    @Test
    void further_data_does_not_postpone_a_delayed_acknowledgement() throws IOException {
        TcpConnection[] ends = rig.connect();
        ends[0].noDelay(true);
        int before = rig.story.size();
        for (int i = 0; i < 100; i++) {
            write(ends[0], "x");
            rig.run(10 * MILLI);
        }
        rig.run(SECOND);
        assertThat(rig.sentSince(before))
                .filteredOn(label -> label.startsWith("DATA"))
                .hasSize(100);
        assertThat(rig.sentSince(before))
                .filteredOn(label -> label.startsWith("ACK"))
                .hasSizeBetween(20, 25);
    }

    @Test
    void the_retransmission_timeout_adapts_to_a_slow_network() throws IOException {
        TcpConnection[] ends = rig.connect();
        rig.network.quality(LinkQuality.of(new Latency.Constant(3 * SECOND)));
        for (int i = 0; i < 20; i++) {
            write(ends[0], "x");
            rig.run(10 * SECOND);
        }
        int before = rig.story.size();
        write(ends[0], "x");
        rig.run(20 * SECOND);
        assertThat(rig.sentSince(before)).hasSize(2);
    }

    @Test
    void a_large_transfer_survives_a_bad_network() throws IOException {
        TcpConnection[] ends = rig.connect();
        rig.network.quality(LinkQuality.of(new Latency.Uniform(100_000, 20 * MILLI))
                .withLoss(0.1)
                .withDuplicates(0.2, 3 * SECOND)
                .withCorruption(0.1));
        byte[] all = new byte[1 << 20];
        rig.world.draws("data").nextBytes(all);
        byte[] received = new byte[all.length];
        int written = 0;
        int read = 0;
        while (read < all.length) {
            written += ends[0].write(all, written, all.length - written);
            read += ends[1].read(received, read, received.length - read);
            rig.run(MILLI);
            assertThat(rig.world.now()).isLessThan(300 * SECOND);
        }
        assertThat(received).isEqualTo(all);
    }

    // Closing.

    @Test
    void a_half_closed_connection_still_carries_data_in_the_other_direction() throws IOException {
        TcpConnection[] ends = rig.connect();
        write(ends[0], "question");
        ends[0].shutdownOutput();
        rig.run(SECOND);
        assertThat(read(ends[1])).isEqualTo("question|");
        assertFails("Broken pipe", () -> write(ends[0], "more"));
        write(ends[1], "answer");
        ends[1].close();
        rig.run(SECOND);
        assertThat(read(ends[0])).isEqualTo("answer|");
        assertThat(ends[0].isConnected()).isFalse();
        assertThat(ends[0].isFailed()).isFalse();
    }

    @Test
    void both_sides_may_close_at_the_same_time() throws IOException {
        TcpConnection[] ends = rig.connect();
        ends[0].close();
        ends[1].close();
        rig.run(SECOND);
        assertThat(ends[0].isFlushed() && ends[1].isFlushed()).isTrue();
        assertThat(ends[0].isFailed() || ends[1].isFailed()).isFalse();
        long steps = rig.world.steps();
        rig.run(3600 * SECOND);
        assertThat(rig.world.steps() - steps).isLessThan(5);
    }

    @Test
    void a_close_succeeds_even_if_the_last_acknowledgement_is_lost() throws IOException {
        TcpConnection[] ends = rig.connect();
        ends[0].close();
        rig.run(SECOND);
        rig.network.cut(1, 2);
        ends[1].shutdownOutput();
        rig.run(10 * MILLI);
        rig.network.mend(1, 2);
        assertThat(ends[1].isFlushed()).isFalse();
        rig.run(SECOND);
        assertThat(ends[1].isFlushed()).isTrue();
        assertThat(ends[1].isFailed()).isFalse();
        assertThat(read(ends[1])).isEqualTo("|");
    }

    @Test
    void closing_with_unread_data_resets_the_connection() throws IOException {
        TcpConnection[] ends = rig.connect();
        write(ends[0], "unread");
        rig.run(MILLI);
        ends[1].close();
        rig.run(MILLI);
        assertFails("Connection reset", () -> read(ends[0]));
        assertFails("Broken pipe", () -> write(ends[0], "more"));
    }

    @Test
    void an_abort_fails_the_reads_and_writes_of_the_peer() throws IOException {
        TcpConnection[] ends = rig.connect();
        ends[0].abort();
        rig.run(MILLI);
        assertFails("Connection reset by peer", () -> write(ends[1], "more"));
        assertFails("Connection reset", () -> read(ends[1]));
    }

    @Test
    void writing_to_a_closed_peer_fails_with_a_broken_pipe() throws IOException {
        TcpConnection[] ends = rig.connect();
        ends[1].close();
        rig.run(MILLI);
        assertThat(write(ends[0], "into the void")).isPositive();
        rig.run(MILLI);
        assertFails("Broken pipe", () -> write(ends[0], "more"));
        assertThat(read(ends[0])).isEqualTo("|");
    }

    @Test
    void shutting_down_input_discards_all_later_data() throws IOException {
        TcpConnection[] ends = rig.connect();
        ends[1].shutdownInput();
        byte[] much = new byte[64 << 10];
        for (int i = 0; i < 10; i++) {
            assertThat(ends[0].write(much, 0, much.length)).isEqualTo(much.length);
            rig.run(SECOND);
        }
        assertThat(read(ends[1])).isEqualTo("|");
        ends[1].close();
        ends[0].close();
        rig.run(SECOND);
        assertThat(ends[0].isFailed()).isFalse();
    }

    @Test
    void a_closed_connection_is_dropped_after_a_minute_if_the_peer_never_closes() throws IOException {
        TcpConnection client = rig.connect()[0];
        int port = client.local().port();
        client.close();
        rig.run(59 * SECOND);
        assertThatThrownBy(() -> rig.stack(1).bind(port)).isInstanceOf(BindException.class);
        rig.run(2 * SECOND);
        rig.stack(1).bind(port);
    }

    // Broken connections.

    @Test
    void writing_to_a_restarted_host_resets_the_connection() throws IOException {
        TcpConnection[] ends = rig.connect();
        rig.restart(2);
        rig.run(60 * SECOND);
        assertThat(ends[0].isConnected()).isTrue();
        write(ends[0], "still there?");
        rig.run(MILLI);
        assertFails("Connection reset", () -> read(ends[0]));
    }

    @Test
    void a_host_that_has_crashed_may_connect_again_from_the_same_port() throws IOException {
        TcpListener listener = rig.stack(2).bind(80).listen(50);
        rig.stack(1).bind(5000).connect(SERVER);
        rig.run(MILLI);
        TcpConnection old = listener.accept();
        assertThat(old).isNotNull();
        rig.restart(1);
        TcpConnection client = rig.stack(1).bind(5000).connect(SERVER);
        rig.run(2 * SECOND);
        assertThat(client.finishConnect()).isTrue();
        assertFails("Connection reset", () -> read(old));
        assertThat(listener.pending()).isEqualTo(1);
    }

    @Test
    void packets_of_an_earlier_connection_do_not_affect_a_later_one_on_the_same_ports() throws IOException {
        TcpListener listener = rig.stack(2).bind(80).listen(50);
        LinkQuality good = rig.network.quality(1, 2);
        for (int i = 0; i < 20; i++) {
            rig.network.quality(good.withDuplicates(1, 2 * SECOND));
            TcpConnection old = rig.stack(1).bind(5000).connect(SERVER);
            rig.run(MILLI);
            write(old, "old");
            rig.run(MILLI);
            old.abort();
            rig.run(MILLI);
            rig.network.quality(good);
            TcpConnection client = rig.stack(1).bind(5000).connect(SERVER);
            rig.run(4 * SECOND);
            write(client, "new");
            rig.run(MILLI);
            assertThat(listener.accept()).isNotNull();
            TcpConnection server = listener.accept();
            assertThat(server).isNotNull();
            assertThat(read(server)).isEqualTo("new");
            client.abort();
            rig.run(MILLI);
        }
        assertThat(listener.pending()).isZero();
    }

    @Test
    void a_network_reset_fails_both_ends_of_the_connections_between_two_hosts() throws IOException {
        TcpListener listener = rig.stack(2).bind(80).listen(50);
        TcpConnection[] ends = rig.connect(listener);
        TcpConnection third = rig.stack(3).connect(SERVER);
        rig.run(MILLI);
        rig.network.reset(2, 1);
        rig.run(MILLI);
        assertFails("Connection reset", () -> read(ends[0]));
        assertFails("Connection reset", () -> read(ends[1]));
        assertThat(third.isConnected()).isTrue();
    }

    @Test
    void a_connection_that_has_failed_sends_nothing_more() throws IOException {
        TcpConnection[] ends = rig.connect();
        write(ends[0], "x");
        write(ends[0], "y");
        rig.network.reset(1, 2);
        rig.run(MILLI);
        int before = rig.story.size();
        ends[0].noDelay(true);
        ends[0].shutdownOutput();
        ends[0].shutdownInput();
        ends[0].close();
        rig.run(3600 * SECOND);
        assertThat(rig.sentSince(before)).isEmpty();
    }

    @Test
    void keep_alive_probes_detect_a_crashed_peer() throws IOException {
        TcpConnection[] ends = rig.connect();
        ends[0].keepAlive(10 * SECOND, SECOND, 3);
        rig.run(100 * SECOND);
        assertThat(ends[0].isConnected()).isTrue();
        rig.crash(2);
        assertThat(rig.runUntil(ends[0]::isFailed, 100 * SECOND)).isLessThan(14 * SECOND);
        assertFails("Connection timed out", () -> read(ends[0]));
    }

    @Test
    void closing_a_listener_resets_its_unaccepted_connections() throws IOException {
        TcpListener listener = rig.stack(2).bind(80).listen(50);
        TcpConnection client = rig.stack(1).connect(SERVER);
        rig.run(MILLI);
        listener.close();
        rig.run(MILLI);
        assertFails("Connection reset", () -> read(client));
    }

    // Loopback.

    @Test
    void loopback_connections_bypass_network_faults() throws IOException {
        rig.network.quality(LinkQuality.of(new Latency.Constant(SECOND)).withLoss(1));
        TcpListener listener = rig.stack(1).bind(80).listen(50);
        TcpConnection client = rig.stack(1).connect(new HostPort(1, 80));
        rig.run(MILLI / 10);
        TcpConnection server = listener.accept();
        assertThat(server).isNotNull();
        write(client, "me");
        rig.run(MILLI / 10);
        assertThat(read(server)).isEqualTo("me");
        assertThat(rig.network.counters().sent()).isZero();
    }
}
