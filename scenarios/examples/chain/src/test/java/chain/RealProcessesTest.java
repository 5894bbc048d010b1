package chain;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.host.runtime.HostRuntime;
import dev.ariadne.sim.histories.Call;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the chain in four real JVMs on loopback, and kills each of them once while three clients work. */
@Tag("live")
@Tag("rotated")
class RealProcessesTest {
    @TempDir
    Path directory;

    private final Map<Integer, Process> servers = new TreeMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Recorder history = new Recorder(System::nanoTime);
    private final AtomicLong unique = new AtomicLong();
    private final Semaphore swaps = new Semaphore(0);
    private volatile boolean isOver;
    private String addresses;

    @Test
    @Timeout(600)
    void chain_is_linearizable() throws Exception {
        addresses = freeAddresses();
        for (int id = 1; id <= 4; id++) {
            start(id);
        }
        List<Future<?>> clients = new ArrayList<>();
        List.of(5, 6, 7).forEach(id -> clients.add(threads.submit(() -> work(id))));
        for (int id : List.of(2, 4, 1, 3)) {
            awaitSwaps();
            servers.get(id).destroyForcibly().waitFor();
            Thread.sleep(1000); // long enough for the master to remove a member
            start(id);
        }
        awaitSwaps();
        isOver = true;
        for (Future<?> client : clients) {
            client.get();
        }
        System.out.println(history);
        Linearizability.assertHolds(new SwapModel(), history);
    }

    private void awaitSwaps() throws InterruptedException {
        swaps.drainPermits();
        swaps.acquire(100);
    }

    private Void work(int id) throws Exception {
        try (var runtime = HostRuntime.start(id, directory.resolve("n" + id), addresses, Client::new)) {
            for (Random random = new Random(id); !isOver; Thread.sleep(random.nextInt(20))) {
                Call call = ChainTest.generate(random, unique.incrementAndGet());
                Recorder.Result<String> result = history.call(
                        id,
                        call.key(),
                        call.function(),
                        call.input(),
                        () -> runtime.call(client -> ChainTest.perform(client, call))
                                .get());
                swaps.release(result.ok() && !call.isRead() ? 1 : 0);
            }
        }
        return null;
    }

    private void start(int id) throws IOException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Server.class.getName(),
                "" + id,
                directory.resolve("n" + id).toString(),
                addresses);
        servers.put(
                id, new ProcessBuilder(command).redirectError(Redirect.INHERIT).start());
    }

    /** Chooses ports below those of outgoing connections, which could otherwise take the port of a server that is down. */
    private static String freeAddresses() {
        StringJoiner all = new StringJoiner(",");
        InetAddress loopback = InetAddress.getLoopbackAddress();
        for (int id = 1, port = new Random().nextInt(20_000, 30_000); id <= 4; port++) {
            try (ServerSocket free = new ServerSocket(port, 1, loopback)) {
                all.add(id++ + "=127.0.0.1:" + free.getLocalPort());
            } catch (IOException taken) {
                // The next port may be free.
            }
        }
        return all.toString();
    }

    @AfterEach
    void stop() throws InterruptedException {
        isOver = true;
        threads.shutdown();
        for (Process server : servers.values()) {
            server.destroyForcibly().waitFor();
        }
    }
}
