package chain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.host.runtime.HostRuntime;
import dev.ariadne.sim.histories.Call;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the chain in four real JVMs, and kills each of them while three clients work. */
@Tag("live")
class RealProcessesTest {
    private static final int MIB = 1 << 20;
    private static final List<Integer> SERVERS = List.of(1, 2, 3, 4);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private final Recorder history = new Recorder(System::nanoTime);
    private final AtomicLong unique = new AtomicLong();
    private final AtomicLong swaps = new AtomicLong();
    private volatile boolean isOver;
    private RealChain chain;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        chain = new RealChain(directory);
        for (int id : SERVERS) {
            chain.startInEmptyDirectory(id);
        }
    }

    @Test
    @Tag("rotated")
    @Timeout(600)
    void chain_is_linearizable() throws Exception {
        startClients(List.of());
        restartEachServer();
        stopClients();
        checkHistory();
    }

    @Test
    @Tag("nightly")
    @Timeout(1800)
    void chain_with_100_mib_survives_the_restart_of_each_member() throws Exception {
        List<String> keys = IntStream.range(0, 100).mapToObj(i -> "large" + i).toList();
        try (var client = chain.startClientInEmptyDirectory(5)) {
            for (String key : keys) {
                chain.await(() -> perform(client, 5, swap(key)).ok());
            }
        }
        startClients(keys);
        restartEachServer();

        int head = chain.config().head();
        chain.kill(head);
        chain.startInEmptyDirectory(head);
        chain.await(() -> chain.config().tail() == head);
        awaitSwaps();

        for (int id : SERVERS) { // the data must now come from a disk
            chain.kill(id);
        }
        for (int id : SERVERS) {
            chain.start(id);
        }
        awaitSwaps();
        stopClients();

        AtomicLong intact = new AtomicLong();
        try (var client = chain.startClientInEmptyDirectory(5)) {
            for (String key : keys) {
                chain.await(() -> {
                    Recorder.Result<String> read = perform(client, 5, Call.read(key));
                    intact.addAndGet(read.ok() && read.value().startsWith("v") ? 1 : 0);
                    return read.ok();
                });
            }
        }
        assertEquals(keys.size(), intact.get(), "the number of intact values of 1 MiB");
        checkHistory();
    }

    private void restartEachServer() throws Exception {
        for (int id : List.of(2, 4, 1, 3)) {
            awaitSwaps();
            chain.kill(id);
            if (id != Master.ID) {
                chain.await(() -> chain.config().position(id) < 0);
            }
            chain.start(id);
        }
        awaitSwaps();
    }

    /** Waits until writes succeed in a chain of all three members, each of which must therefore have the whole state. */
    private void awaitSwaps() throws InterruptedException {
        chain.await(() -> chain.config().members().size() == 3);
        long goal = swaps.get() + 100;
        chain.await(() -> swaps.get() >= goal && chain.config().members().size() == 3);
    }

    private void startClients(List<String> largeKeys) {
        List.of(5, 6, 7).forEach(id -> clients.add(threads.submit(() -> work(id, largeKeys))));
    }

    private Void work(int id, List<String> largeKeys) throws Exception {
        try (var client = chain.startClientInEmptyDirectory(id)) {
            for (Random random = new Random(id); !isOver; Thread.sleep(random.nextInt(20))) {
                Call call = ChainTest.generate(random, unique.incrementAndGet());
                if (!largeKeys.isEmpty() && random.nextInt(10) == 0) {
                    call = new Call(call.function(), largeKeys.get(random.nextInt(largeKeys.size())), call.input());
                }
                swaps.addAndGet(perform(client, id, call).ok() && !call.isRead() ? 1 : 0);
            }
        }
        return null;
    }

    private Call swap(String key) {
        return new Call("swap", key, "v" + unique.incrementAndGet());
    }

    /** A large key stores its value repeated to 1 MiB. The history has the short value, or "corrupt" if any character of the result is wrong. */
    private Recorder.Result<String> perform(HostRuntime<Client> client, int id, Call call) {
        String key = (String) call.key();
        String value = (String) call.input();
        boolean isLarge = key.startsWith("large");
        String stored = isLarge && value != null ? expand(value) : value;
        return history.call(id, key, call.function(), value, () -> {
            String result = client.call(program -> program.swap(key, stored)).get();
            return isLarge && !result.equals("-") ? shorten(result) : result;
        });
    }

    private static String expand(String value) {
        return (value + ":").repeat(MIB / value.length()).substring(0, MIB);
    }

    private static String shorten(String stored) {
        String value = stored.split(":", 2)[0];
        return !value.isEmpty() && stored.equals(expand(value)) ? value : "corrupt";
    }

    private void stopClients() throws Exception {
        isOver = true;
        for (Future<?> client : clients) {
            client.get();
        }
    }

    private void checkHistory() {
        System.out.println(history + ", until epoch " + chain.config().epoch());
        Linearizability.assertHolds(new SwapModel(), history);
    }

    @AfterEach
    void stop() throws InterruptedException {
        isOver = true;
        threads.shutdown();
        chain.stop();
    }
}
