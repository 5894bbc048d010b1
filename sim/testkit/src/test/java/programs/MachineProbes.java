package programs;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Simulations that record what a program sees of its network and its clocks. */
@SuppressWarnings("AddressSelection") // a machine has one address
public final class MachineProbes {
    private final List<Long> seen;

    public MachineProbes(List<Long> seen) {
        this.seen = seen;
    }

    private void see(long value) {
        seen.add(value);
    }

    private static Machine sender(Sim sim, String name, int... writes) {
        return sim.server(name, () -> {
                    try (ServerSocket listener = new ServerSocket(80)) {
                        while (true) {
                            try (Socket socket = listener.accept()) {
                                for (int length : writes) {
                                    socket.getOutputStream().write(new byte[length]);
                                }
                                Thread.sleep(100);
                            }
                        }
                    }
                })
                .readyOnPort(80);
    }

    private static Simulation client(Task code, int... writesOfServer) {
        return sim -> {
            sender(sim, "server", writesOfServer);
            sim.client("client", code);
            sim.run();
        };
    }

    private void seeFirstReads(int total) throws IOException {
        for (int i = 0; i < 30; i++) {
            try (Socket socket = new Socket("server", 80)) {
                int first = socket.getInputStream().read(new byte[total]);
                see(first);
                assertThat(socket.getInputStream().readAllBytes()).hasSize(total - first);
            }
        }
    }

    private static Simulation restarting(Crash crash, Task atStart) {
        return sim -> {
            Machine server = sim.server("server", () -> {
                atStart.run();
                Thread.sleep(Long.MAX_VALUE);
            });
            sim.runFor(ofSeconds(1));
            sim.supervisor().crash(server.id(), crash);
            server.start();
            sim.runFor(ofSeconds(1));
        };
    }

    public Simulation watchingTheDate(Function<Machine, Faults> faults) {
        return sim -> {
            Machine server = sender(sim, "server");
            sender(sim, "other");
            Machine client = sim.client("client", () -> {
                for (int i = 0; i < 70; i++) {
                    Thread.sleep(500);
                    see(System.currentTimeMillis());
                }
            });
            client.property("user.timezone", "Europe/Berlin");
            sim.run(faults.apply(server));
            assertThat(Services.epochNanos(server)).isEqualTo(Services.epochNanos(client));
            assertThat(Services.epochNanos(sender(sim, "late"))).isEqualTo(Services.epochNanos(client));
        };
    }

    public Simulation largeWrites() {
        return client(() -> {
            for (boolean enlarges : List.of(false, true)) {
                try (SocketChannel channel = SocketChannel.open()) {
                    if (enlarges) {
                        channel.socket().setSendBufferSize(100_000);
                    }
                    channel.connect(new InetSocketAddress("server", 80));
                    channel.configureBlocking(false);
                    see(channel.write(ByteBuffer.allocate(100_000)));
                }
            }
        });
    }

    public Simulation selections() {
        return client(() -> {
            try (Selector selector = Selector.open()) {
                for (long i = 0; i < 3; i++) {
                    Pipe.open().sink().configureBlocking(false).register(selector, SelectionKey.OP_WRITE, i);
                }
                for (int i = 0; i < 5; i++) {
                    selector.select(key -> see((Long) key.attachment()));
                }
            }
        });
    }

    public Simulation clockReadings() {
        return client(() -> {
            for (int i = 0; i < 20; i++) {
                see(System.nanoTime());
            }
        });
    }

    public Simulation shortSleep() {
        return client(() -> {
            long start = System.nanoTime();
            Thread.sleep(1);
            see((System.nanoTime() - start) / 1_000);
        });
    }

    public Simulation movingServer() {
        return sim -> {
            Machine server = sender(sim, "server", 1);
            InetAddress old = server.address();
            sim.client("client", () -> {
                Thread.sleep(10_000);
                assertThat(InetAddress.getByName("server"))
                        .isEqualTo(server.address())
                        .isNotEqualTo(old);
                assertThat(old.isReachable(1_000)).isFalse();
                seeFirstReads(1);
            });
            sim.run(Faults.of(FaultKind.NEW_ADDRESS).during(ofSeconds(5)));
        };
    }

    public Simulation firstReads(int[] writes) {
        return client(() -> seeFirstReads(IntStream.of(writes).sum()), writes);
    }

    public Simulation uptimes(Crash crash) {
        return restarting(crash, () -> see(System.nanoTime()));
    }

    public Simulation processIds() {
        return restarting(Crash.PROCESS_KILL, () -> see(ProcessHandle.current().pid()));
    }
}
