package dev.ariadne.scenarios.host;

import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.host.Program;
import dev.ariadne.host.runtime.HostRuntime;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract on the production runtime, with real threads, files and sockets. */
@Tag("live")
@Timeout(300)
class RealHostTest extends HostContractSuite {
    @TempDir
    Path folder;

    @Override
    void run(Scenario scenario) throws Exception {
        RealProcesses processes = new RealProcesses();
        try {
            scenario.run(processes);
        } finally {
            processes.release.countDown();
            processes.running.values().forEach(HostRuntime::close);
        }
    }

    private final class RealProcesses implements Processes {
        private final List<Address> addresses = FreePorts.addresses(LAST_SERVER);
        private final Map<Integer, HostRuntime<?>> running = new TreeMap<>();
        private final Map<Integer, IOException> failedBoots = new TreeMap<>();
        private final Map<Integer, Integer> wipes = new TreeMap<>();
        private final CountDownLatch release = new CountDownLatch(1);

        RealProcesses() throws IOException {}

        @Override
        public void start(int id, Program<?> program) {
            Path directory = folder.resolve(id + "-" + wipes.getOrDefault(id, 0));
            try {
                running.put(
                        id,
                        HostRuntime.start(id, directory, "1=" + addresses.get(0) + ",2=" + addresses.get(1), program));
            } catch (IOException e) {
                failedBoots.put(id, e);
            }
        }

        @Override
        public void stop(int id) {
            running.remove(id).close();
        }

        @Override
        public void wipe(int id) {
            wipes.merge(id, 1, Integer::sum);
        }

        @Override
        public void onLoop(int id, Runnable action) throws Exception {
            running.get(id)
                    .call(program -> CompletableFuture.runAsync(action, Runnable::run))
                    .get();
        }

        @Override
        public void await(BooleanSupplier condition) throws Exception {
            while (!condition.getAsBoolean()) {
                if (!failedBoots.isEmpty()) {
                    throw new AssertionError(failedBoots);
                }
                Thread.sleep(1);
            }
        }

        @Override
        public String awaitFailure(int id) {
            Throwable failure =
                    failedBoots.containsKey(id) ? failedBoots.remove(id) : catchThrowable(running.remove(id)::await);
            return failure.getMessage();
        }

        @Override
        public void holdActor(int id) {
            Uninterruptibles.awaitUninterruptibly(release);
        }

        @Override
        public void releaseActor(int id) {
            release.countDown();
        }
    }
}
