package dev.ariadne.sim.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Samples;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.Nemesis;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.Receiver;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.Program;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.process.SupervisorListener;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OrderedMessagesTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** Host 1 sends numbers to host 2, which echoes them. */
    private static final class Run implements SupervisorListener {
        final World world;
        final SimNetwork network;
        final Supervisor supervisor;
        final List<Integer> echoed = new ArrayList<>();
        final List<Integer> received = new ArrayList<>();
        int sent;
        int disconnected;

        Run(long seed) {
            world = new World(seed);
            network = new SimNetwork(world);
            supervisor = new Supervisor(world, network, this);
            start(1, this::counter);
            start(2, host -> {
                OrderedMessages messages = new OrderedMessages(host);
                messages.receiveWith((from, message) -> {
                    received.add(ByteBuffer.wrap(message).getInt());
                    messages.send(from, message);
                });
                return messages;
            });
        }

        private void start(int id, Program program) {
            supervisor.add(id, program, DiskTiming.SSD);
            supervisor.start(id);
        }

        private OrderedMessages counter(Host host) throws Exception {
            OrderedMessages messages = new OrderedMessages(host);
            messages.receiveWith(new Receiver() {
                @Override
                public void receive(int from, byte[] message) {
                    echoed.add(ByteBuffer.wrap(message).getInt());
                }

                @Override
                public void disconnected(int peer) {
                    disconnected++;
                }
            });
            host.after(0, () -> count(host, messages));
            return messages;
        }

        private void count(Host host, OrderedMessages messages) {
            int size = Integer.BYTES + (sent % 200 == 99 ? 200_000 : 0);
            messages.send(2, ByteBuffer.allocate(size).putInt(sent++).array());
            host.after(10 * MILLI, () -> count(host, messages));
        }

        @Override
        public void failed(SimProcess process, Throwable cause) {
            throw new AssertionError("seed " + world.seed(), cause);
        }
    }

    @Test
    void messages_arrive_once_and_in_order_despite_loss_and_duplication() {
        Run run = new Run(1);
        run.network.quality(LinkQuality.GOOD.withLoss(0.1).withDuplicates(0.3, SECOND));
        run.world.runUntil(60 * SECOND);
        assertThat(run.echoed)
                .hasSizeGreaterThan(5000)
                .startsWith(0, 1)
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(run.echoed.get(run.echoed.size() - 1)).isEqualTo(run.echoed.size() - 1);
        assertThat(run.disconnected).isZero();
    }

    @Test
    void a_short_cut_loses_no_messages_but_a_long_cut_breaks_the_connection() {
        Run run = new Run(1);
        run.world.runUntil(SECOND);
        run.network.cut(1, 2);
        run.world.runUntil(8 * SECOND);
        run.network.mend(1, 2);
        run.world.runUntil(10 * SECOND);
        assertThat(run.disconnected).isZero();
        assertThat(run.echoed).hasSizeBetween(990, 1001);
        run.network.cut(1, 2);
        run.world.runUntil(30 * SECOND);
        run.network.mend(1, 2);
        run.world.runUntil(40 * SECOND);
        assertThat(run.disconnected).isPositive();
        assertThat(run.received).isSorted().doesNotHaveDuplicates().hasSizeLessThan(run.sent - 900);
        assertThat(run.received.get(run.received.size() - 1)).isGreaterThan(run.sent - 10);
    }

    @Test
    void the_sender_is_notified_and_reconnects_after_a_crash_or_a_reset() {
        Run run = new Run(1);
        run.world.runUntil(SECOND);
        run.supervisor.crash(2, Crash.PROCESS_KILL);
        run.supervisor.start(2);
        run.world.runUntil(2 * SECOND);
        assertThat(run.disconnected).isEqualTo(1);
        run.network.reset(1, 2);
        run.world.runUntil(3 * SECOND);
        assertThat(run.disconnected).isEqualTo(2);
        assertThat(run.received).isSorted().doesNotHaveDuplicates().hasSizeBetween(290, 299);
    }

    @Test
    void messages_from_an_older_connection_are_dropped_after_a_newer_one_opens() {
        StackRig rig = new StackRig();
        List<String> received = new ArrayList<>();
        rig.supervisor.add(
                4,
                host -> {
                    OrderedMessages messages = new OrderedMessages(host);
                    messages.receiveWith((from, message) -> received.add(new String(message, UTF_8)));
                    return messages;
                },
                DiskTiming.SSD);
        rig.supervisor.start(4);
        rig.run(MILLI);
        for (String message : List.of("5 first", "6 second", "5 late", "7 third")) {
            rig.supervisor.execute(1, () -> write(rig.stack(1), message));
            rig.run(SECOND);
        }
        assertThat(received).containsExactly("5 first", "6 second", "7 third");
    }

    /** Sends a message over a new connection, and uses the message's first digit as the connection's name. */
    private static void write(NetworkStack from, String message) {
        try {
            TcpConnection connection = from.connect(new HostPort(4, 1));
            new MessageWriter(connection, message.charAt(0) - '0', () -> {}).write(message.getBytes(UTF_8));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Tag("sampled")
    void random_faults_never_duplicate_or_reorder_messages() {
        for (long seed = 0; seed < Samples.count(60); seed++) {
            Run run = new Run(seed);
            Nemesis nemesis = new Nemesis(run.world, run.supervisor, run.network, LinkQuality.GOOD);
            nemesis.schedule(FaultMix.draw(seed, List.of(1, 2), FaultLimits.upTo(5 * SECOND)));
            run.world.runUntil(5 * SECOND);
            nemesis.heal();
            run.world.runUntil(20 * SECOND);
            assertThat(run.received).as("seed %s", seed).isSorted().doesNotHaveDuplicates();
            assertThat(run.received.get(run.received.size() - 1))
                    .as("seed %s", seed)
                    .isGreaterThan(run.sent - 10);
        }
    }
}
