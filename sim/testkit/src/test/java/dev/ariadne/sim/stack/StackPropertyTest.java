package dev.ariadne.sim.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Samples;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import dev.ariadne.sim.nemesis.FaultMix;
import dev.ariadne.sim.nemesis.Nemesis;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.Program;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.process.SupervisorListener;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs two or three hosts that open connections to each other under random faults. */
class StackPropertyTest {
    private static final long SECOND = 1_000_000_000;

    /** The faults that delay or drop packets but do not end connections. */
    private static final FaultKind[] HARMLESS = {
        FaultKind.PARTITION,
        FaultKind.PARTITION_SHAPE,
        FaultKind.CUT_LINK,
        FaultKind.CLOG,
        FaultKind.NETWORK,
        FaultKind.BAD_LINK,
        FaultKind.CORRUPTION,
        FaultKind.PAUSE,
        FaultKind.SLOW_CPU,
        FaultKind.DRIFT,
        FaultKind.CLOCK_JUMP
    };

    /** Retransmits at least every two seconds, with timeouts so long that a connection times out only if its peer is gone. */
    private static final StackSettings SETTINGS =
            StackSettings.USUAL.withPatience(2 * SECOND, 600 * SECOND, 600 * SECOND);

    /** A run of one seed. */
    private static final class Run implements SupervisorListener {
        final World world;
        final Streams streams = new Streams();
        private final boolean isRough;
        private final List<Integer> hosts;
        private final Supervisor supervisor;
        private final Nemesis nemesis;

        Run(long seed, boolean rough) {
            world = new World(seed);
            isRough = rough;
            hosts = IntStream.rangeClosed(1, 2 + (int) (seed % 2)).boxed().toList();
            SimNetwork network = new SimNetwork(world);
            supervisor = new Supervisor(world, network, this);
            for (int host : hosts) {
                supervisor.add(host, program(), DiskTiming.SSD);
                supervisor.start(host);
            }
            nemesis = new Nemesis(world, supervisor, network, LinkQuality.GOOD);
        }

        private Program program() {
            return host -> {
                Draws draws = host.draws("talk");
                int segment = 500 << draws.nextInt(6);
                StackSettings settings =
                        SETTINGS.withSizes(segment, 1000 << draws.nextInt(7), 1000 << draws.nextInt(7));
                NetworkStack stack = new NetworkStack(host, settings);
                TcpListener listener = stack.bind(80).listen(1 + draws.nextInt(4));
                listener.onChange(() -> host.after(draws.nextLong(SECOND / 10), () -> accept(host, draws, listener)));
                for (int i = 0; i < 5; i++) {
                    host.after(draws.nextLong(3 * SECOND), () -> connect(host, draws, stack));
                }
                return stack;
            };
        }

        private void accept(Host host, Draws draws, TcpListener listener) {
            for (TcpConnection next = listener.accept(); next != null; next = listener.accept()) {
                talk(host, draws, next);
            }
        }

        private void connect(Host host, Draws draws, NetworkStack stack) {
            try {
                talk(host, draws, stack.connect(new HostPort(hosts.get(draws.nextInt(hosts.size())), 80)));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        private void talk(Host host, Draws draws, TcpConnection connection) {
            if (isRough) {
                connection.keepAlive(5 * SECOND, SECOND, 3);
            }
            new Talk(host, streams, draws, connection, isRough);
        }

        boolean isAlive(Host host) {
            return supervisor.process(host.id()).incarnations() == host.incarnation();
        }

        @Override
        public void failed(SimProcess process, Throwable cause) {
            throw new AssertionError("seed " + world.seed(), cause);
        }

        Run play() {
            FaultLimits limits = FaultLimits.upTo(4 * SECOND);
            nemesis.schedule(FaultMix.draw(world.seed(), hosts, isRough ? limits : limits.only(HARMLESS)));
            world.runUntil(5 * SECOND);
            nemesis.heal();
            world.runUntil(700 * SECOND);
            return this;
        }
    }

    @Test
    @Tag("sampled")
    void streams_arrive_complete_despite_packet_delay_and_loss() {
        for (int seed = 0; seed < Samples.count(200); seed++) {
            Run run = new Run(seed, false).play();
            assertThat(run.streams.all)
                    .as("seed %s", seed)
                    .hasSizeGreaterThanOrEqualTo(20)
                    .allMatch(s -> s.isRead);
        }
    }

    @Test
    @Tag("sampled")
    void a_broken_stream_delivers_a_prefix_and_its_connection_ends() {
        long whole = 0;
        long broken = 0;
        for (int seed = 0; seed < Samples.count(200); seed++) {
            Run run = new Run(seed, true).play();
            assertThat(run.streams.all)
                    .as("seed %s", seed)
                    .allMatch(s -> s.isRead || !s.writer.isConnected() || !run.isAlive(s.host));
            whole += run.streams.all.stream().filter(s -> s.isRead).count();
            broken += run.streams.all.stream().filter(s -> !s.isRead).count();
        }
        assertThat(whole).isGreaterThan(Samples.count(1000));
        assertThat(broken).isGreaterThan(Samples.count(100));
    }

    @Test
    void the_same_seed_gives_the_same_hash() {
        for (int seed = 0; seed < 20; seed++) {
            String hash = new Run(seed, true).play().world.trace().hashText();
            assertThat(new Run(seed, true).play().world.trace().hashText()).isEqualTo(hash);
        }
    }
}
