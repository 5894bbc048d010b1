package dev.ariadne.host.runtime;

import static dev.ariadne.host.Host.MESSAGE_BYTES_MAX;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the transport of process 1 without sockets, threads or a clock. Only process 2 has an address, so the others are clients. */
class TransportTest {
    private static final byte[] HEARTBEAT = frame('H', new byte[0]);

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final StopSignal stop = new StopSignal(1);
    private final Dispatcher dispatcher = new Dispatcher(loop.eventLoop(), stop, () -> 0);
    private final Delivery delivery = new Delivery(dispatcher);
    private final List<String> lines = new ArrayList<>();
    private final TransportLog log = new TransportLog(1, (level, line) -> lines.add(line));
    private final List<Connection> attempts = new ArrayList<>();
    private final Transport transport = new Transport(
            1,
            Map.of(2, new Address("second", 7000)),
            Wire.PLAIN,
            (address, connection) -> attempts.add(connection),
            dispatcher,
            delivery,
            log);
    private final List<byte[]> received = new ArrayList<>();
    private Booted handler = (from, message) -> {};

    @BeforeEach
    void boot() {
        loop.freezeTime();
        delivery.start((from, message) -> {
            received.add(message);
            handler.receive(from, message);
        });
    }

    @AfterEach
    void checkThatTheProcessRuns() {
        stop.request();
        assertThat(stop.await()).isEmpty();
    }

    @Test
    void messages_arrive_whole_however_the_bytes_are_split() {
        Random random = new Random(1);
        EmbeddedChannel client = connect(9);
        written(client);
        List<byte[]> messages = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            byte[] message = new byte[random.nextInt(1 << random.nextInt(18))];
            random.nextBytes(message);
            messages.add(message);
            transport.send(9, message);
        }
        byte[] stream = written(client);
        assertThat(stream)
                .isEqualTo(Bytes.concat(
                        messages.stream().map(body -> frame('M', body)).toArray(byte[][]::new)));

        for (int from = 0, to; from < stream.length; from = to) {
            to = Math.min(stream.length, from + 1 + random.nextInt(1 << random.nextInt(15)));
            feed(client, Arrays.copyOfRange(stream, from, to));
        }
        assertThat(received).containsExactlyElementsOf(messages);
    }

    @Test
    void the_responses_to_one_read_are_written_together() {
        handler = transport::send;
        EmbeddedChannel client = connect(9);
        written(client);
        feed(client, repeat(frame('M', new byte[100]), 256));
        assertThat(client.outboundMessages()).hasSize(1);
        assertThat(written(client)).hasSize(256 * 105);
    }

    @Test
    void a_message_is_written_even_if_the_process_stops_in_the_same_turn() {
        handler = (from, message) -> {
            transport.send(from, message);
            stop.request();
        };
        EmbeddedChannel client = connect(9);
        written(client);
        feed(client, frame('M', new byte[3]));
        assertThat(written(client)).isEqualTo(frame('M', new byte[3]));
    }

    @Test
    void an_illegal_frame_is_rejected_at_its_header() {
        for (char type : List.of('G', 'M', 'H')) {
            EmbeddedChannel ungreeted = new EmbeddedChannel(transport.accept());
            feed(ungreeted, header(type, 1 << 20));
            assertThat(ungreeted.isOpen()).isFalse();
        }
        for (byte[] header :
                List.of(header('M', MESSAGE_BYTES_MAX + 1), header('M', -1), header('H', 1 << 20), header('G', 8))) {
            EmbeddedChannel greeted = connect(9);
            feed(greeted, header);
            assertThat(greeted.isOpen()).isFalse();
        }
        assertThat(lines).singleElement().asString().endsWith("does not follow the protocol");
    }

    @Test
    void a_slow_greeting_does_not_keep_a_connection_open() {
        EmbeddedChannel socket = new EmbeddedChannel(transport.accept());
        for (int i = 0; i <= Connection.SILENCE_SECONDS; i++) {
            feed(socket, new byte[] {greeting(9, 1)[i]});
            tick(1);
        }
        assertThat(socket.isOpen()).isFalse();
    }

    @Test
    void idle_sockets_are_limited_and_do_not_lock_out_a_peer() {
        List<EmbeddedChannel> idle = new ArrayList<>();
        for (int i = 0; i < Transport.UNGREETED_MAX + 10; i++) {
            idle.add(new EmbeddedChannel(transport.accept()));
        }
        assertThat(idle).filteredOn(EmbeddedChannel::isOpen).hasSize(Transport.UNGREETED_MAX);
        assertThat(connect(9).isOpen()).isTrue();
    }

    @Test
    void claimed_ids_are_limited_and_do_not_lock_out_a_peer_with_an_address() {
        EmbeddedChannel first = connect(10);
        for (int i = 1; i < Host.CLIENTS_MAX; i++) {
            assertThat(connect(10 + i).isOpen()).isTrue();
        }
        assertThat(connect(9).isOpen()).isFalse();
        assertThat(connect(2).isOpen()).isTrue();
        var unused = first.close();
        assertThat(connect(9).isOpen()).isTrue();
    }

    @Test
    void a_new_connection_of_an_id_replaces_the_old_one() {
        EmbeddedChannel old = connect(9);
        EmbeddedChannel newest = connect(9);
        transport.send(9, new byte[1]);
        assertThat(old.isOpen()).isFalse();
        assertThat(written(newest)).endsWith(frame('M', new byte[1]));
    }

    @Test
    void stalled_half_messages_yield_their_memory_to_a_waiting_message() {
        List<EmbeddedChannel> stalled = List.of(beginMaximalMessage(10), beginMaximalMessage(11));
        EmbeddedChannel waiting = beginMaximalMessage(12);
        assertThat(waiting.config().isAutoRead()).isFalse();
        feed(connect(13), frame('M', new byte[1]));
        assertThat(received).hasSize(1);

        tick(Connection.STALL_SECONDS);
        assertThat(stalled).noneMatch(EmbeddedChannel::isOpen);
        feed(waiting, new byte[MESSAGE_BYTES_MAX]);
        assertThat(received).hasSize(2);
    }

    @Test
    void a_message_that_waits_too_long_for_memory_is_dropped_and_the_next_one_arrives() {
        List<EmbeddedChannel> slow = List.of(beginMaximalMessage(10), beginMaximalMessage(11));
        EmbeddedChannel waiting = beginMaximalMessage(12);
        for (int i = 0; i <= Connection.SILENCE_SECONDS; i++) {
            slow.forEach(socket -> feed(socket, new byte[SharedSpace.SMALL_BYTES]));
            tick(1);
        }
        feed(waiting, Bytes.concat(new byte[MESSAGE_BYTES_MAX], frame('M', new byte[] {7})));
        assertThat(received).containsExactly(new byte[] {7});
        assertThat(log.droppedMessages()).isEqualTo(1);
        assertThat(slow).allMatch(EmbeddedChannel::isOpen);
    }

    @Test
    void a_maximal_message_arrives_on_a_slow_link() {
        EmbeddedChannel client = beginMaximalMessage(9);
        for (int i = 0; i < 100; i++) {
            feed(client, new byte[1]);
            tick(Connection.SILENCE_SECONDS);
        }
        feed(client, new byte[MESSAGE_BYTES_MAX - 100]);
        assertThat(received).extracting(message -> message.length).containsExactly(MESSAGE_BYTES_MAX);
    }

    @Test
    void a_silent_peer_is_disconnected() {
        EmbeddedChannel client = connect(9);
        tick(Connection.SILENCE_SECONDS);
        assertThat(client.isOpen()).isTrue();
        tick(1);
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void a_paused_process_sends_heartbeats_keeps_its_peers_and_loses_nothing() {
        long[] weight = {0};
        handler = (from, message) -> weight[0] += delivery.addJob();
        EmbeddedChannel client = connect(9);
        feed(client, repeat(frame('M', new byte[1 << 20]), 20));
        transport.send(1, new byte[1]);
        written(client);
        tick(30);
        assertThat(received).hasSize(16);
        assertThat(client.config().isAutoRead()).isFalse();
        assertThat(written(client)).isEqualTo(repeat(HEARTBEAT, 30));

        delivery.removeJobs(weight[0]);
        loop.runPendingTasks();
        assertThat(received).hasSize(21);
        assertThat(client.config().isAutoRead()).isTrue();
    }

    @Test
    void a_pause_ends_even_if_the_peer_has_paused_too() {
        long[] weight = {0};
        handler = (from, message) -> {
            weight[0] += delivery.addJob();
            transport.send(from, message);
        };
        EmbeddedChannel peer = stopReading(connect(2));
        feed(peer, repeat(frame('M', new byte[1 << 20]), 20));
        delivery.removeJobs(weight[0]);
        loop.runPendingTasks();
        assertThat(received).hasSize(20);
        assertThat(peer.config().isAutoRead()).isTrue();
    }

    @Test
    void a_peer_that_does_not_read_keeps_its_connection_but_loses_further_messages() {
        EmbeddedChannel client = stopReading(connect(9));
        for (int i = 0; i < 20; i++) {
            transport.send(9, new byte[1 << 20]);
            feed(client, HEARTBEAT);
            tick(1);
        }
        assertThat(client.isOpen()).isTrue();
        assertThat(log.droppedMessages()).isEqualTo(4);
        var unused = client.close();
        assertThat(log.droppedMessages()).isEqualTo(20);
    }

    @Test
    void clients_that_do_not_read_share_one_limit_and_yield_it_to_other_clients() {
        byte[] large = new byte[MESSAGE_BYTES_MAX];
        List<EmbeddedChannel> deaf = List.of(stopReading(connect(10)), stopReading(connect(11)));
        EmbeddedChannel reading = connect(12);
        connect(2);
        for (int to : List.of(10, 11, 12, 2)) {
            transport.send(to, large);
        }
        assertThat(log.droppedMessages()).isEqualTo(1);

        for (int i = 0; i <= Connection.STALL_SECONDS; i++) {
            transport.send(12, large);
            tick(1);
        }
        assertThat(deaf).noneMatch(EmbeddedChannel::isOpen);
        transport.send(12, large);
        assertThat(written(reading).length).isGreaterThan(large.length);
    }

    @Test
    void unread_responses_of_a_lower_layer_such_as_tls_end_the_connection() {
        EmbeddedChannel client = connect(9);
        var unused = client.write(Unpooled.wrappedBuffer(new byte[1 << 20]));
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void empty_messages_count_towards_the_backlog_of_a_peer_and_of_the_process_itself() {
        for (int to : List.of(1, 2)) {
            long before = log.droppedMessages();
            for (int i = 0; i < 200_000; i++) {
                transport.send(to, new byte[0]);
            }
            assertThat(log.droppedMessages() - before).isBetween(1L, 100_000L);
        }
    }

    @Test
    void written_messages_free_the_backlog() {
        EmbeddedChannel client = connect(9);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 100_000; i++) {
                transport.send(9, new byte[0]);
            }
            written(client);
        }
        assertThat(log.droppedMessages()).isZero();
    }

    @Test
    void a_process_reconnects_without_sending_and_logs_each_outage_once() {
        tick(3);
        assertThat(attempts).isEmpty();
        transport.send(2, new byte[1]);
        var unused = completeLastAttempt().close();
        for (int i = 0; i < 30; i++) {
            tick(1);
            attempts.get(attempts.size() - 1).close("Connection refused");
        }
        assertThat(attempts).hasSize(31);
        tick(1);
        assertThat(written(completeLastAttempt())).isEqualTo(greeting(1, 2));
        assertThat(lines)
                .containsExactly(
                        "process 1 cannot reach process 2 at second:7000: the connection was closed",
                        "process 1 can reach process 2 again");
    }

    @Test
    void a_flapping_peer_does_not_flood_the_log_and_its_final_state_is_logged() {
        for (int i = 0; i < 100; i++) {
            var unused = connect(2).close();
        }
        assertThat(lines).hasSize(2);
        tick(TransportLog.WARNING_SECONDS);
        attempts.get(0).close("Connection refused");
        assertThat(lines).hasSize(3).last().asString().endsWith("Connection refused");
    }

    @Test
    void a_busy_program_dials_a_dead_peer_once_in_each_pause() {
        transport.send(2, new byte[1]);
        attempts.get(0).close("Connection refused");
        transport.send(2, new byte[2]);
        transport.send(2, new byte[3]);
        assertThat(attempts).hasSize(1);
        tick(1);
        assertThat(attempts).hasSize(2);
        assertThat(written(completeLastAttempt()))
                .isEqualTo(Bytes.concat(greeting(1, 2), frame('M', new byte[2]), frame('M', new byte[3])));
        assertThat(log.droppedMessages()).isEqualTo(1);
    }

    @Test
    void dropped_messages_are_logged_once_a_minute() {
        for (int i = 0; i <= TransportLog.DROP_REPORT_SECONDS; i++) {
            transport.send(9, new byte[1]);
            tick(1);
        }
        String cause = " since its start, most recently with process 9, because the peer had neither an address nor a"
                + " connection";
        assertThat(lines)
                .containsExactly(
                        "process 1 has dropped 1 message" + cause, "process 1 has dropped 61 messages" + cause);
    }

    private EmbeddedChannel connect(int id) {
        EmbeddedChannel socket = new EmbeddedChannel(transport.accept());
        feed(socket, greeting(id, 1));
        return socket;
    }

    private EmbeddedChannel completeLastAttempt() {
        EmbeddedChannel socket =
                new EmbeddedChannel(attempts.get(attempts.size() - 1).newHandler());
        feed(socket, HEARTBEAT);
        return socket;
    }

    private EmbeddedChannel beginMaximalMessage(int id) {
        EmbeddedChannel socket = connect(id);
        feed(socket, header('M', MESSAGE_BYTES_MAX));
        return socket;
    }

    /** Lets no further write to the socket complete. */
    private static EmbeddedChannel stopReading(EmbeddedChannel socket) {
        socket.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {}
        });
        return socket;
    }

    private void feed(EmbeddedChannel socket, byte[] bytes) {
        socket.writeInbound(Unpooled.wrappedBuffer(bytes));
        loop.runPendingTasks();
    }

    private byte[] written(EmbeddedChannel socket) {
        loop.runPendingTasks();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ByteBuf chunk = socket.readOutbound(); chunk != null; chunk = socket.readOutbound()) {
            all.writeBytes(ByteBufUtil.getBytes(chunk));
        }
        return all.toByteArray();
    }

    private void tick(int seconds) {
        for (int i = 0; i < seconds; i++) {
            transport.tick();
            loop.advanceTimeBy(Transport.REDIAL_MILLIS, MILLISECONDS);
            loop.runPendingTasks();
        }
    }

    private static byte[] greeting(int from, int to) {
        return frame('G', ByteBuffer.allocate(8).putInt(from).putInt(to).array());
    }

    private static byte[] header(char type, int length) {
        return ByteBuffer.allocate(5).putInt(1 + length).put((byte) type).array();
    }

    private static byte[] frame(char type, byte[] body) {
        return Bytes.concat(header(type, body.length), body);
    }

    private static byte[] repeat(byte[] bytes, int times) {
        byte[][] copies = new byte[times][];
        Arrays.fill(copies, bytes);
        return Bytes.concat(copies);
    }
}
