package recipes;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Client;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatch.CloseMode;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.server.ZooKeeperServerMain;

/** Checks that a latch or a mutex has one holder at a time, and that every client gets its turn once the faults have ended. */
class CuratorTest {
    private static final int RECOVERY_SECONDS = 60;

    /** The clients that hold the latch or mutex according to Curator. An ArrayList has no switch points. */
    private final List<String> holders = new ArrayList<>();

    private interface Participant {
        void run(Client client, CuratorFramework curator, RandomGenerator random) throws Exception;
    }

    @SimTest(seeds = 30, hangSeconds = 300)
    void leader_latch(Sim sim) {
        boolean resigns = sim.pick("resigns", 0, 1) == 1;
        run(sim, (client, curator, random) -> {
            LeaderLatch latch = startLatch(client, curator);
            while (client.faultsAreActive()) {
                Thread.sleep(random.nextInt(3_000));
                if (resigns && latch.hasLeadership()) {
                    leave(client);
                    latch.close();
                    latch = startLatch(client, curator);
                }
            }
            assertThat(latch.await(RECOVERY_SECONDS, SECONDS))
                    .withFailMessage("%s did not become the leader after the faults ended", client.name())
                    .isTrue();
            Thread.sleep(random.nextInt(5_000));
            leave(client);
            latch.close();
        });
    }

    private LeaderLatch startLatch(Client client, CuratorFramework curator) throws Exception {
        LeaderLatch latch = new LeaderLatch(curator, "/leader", client.name(), CloseMode.NOTIFY_LEADER);
        latch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {
                enter(client);
            }

            @Override
            public void notLeader() {
                leave(client);
            }
        });
        latch.start();
        return latch;
    }

    @SimTest(seeds = 30, hangSeconds = 300)
    void mutex(Sim sim) {
        // This exception of a known bug would end the run before the znode that it leaks can block the other clients.
        sim.ignoreViolation("\"ourPath\" is null");
        run(sim, (client, curator, random) -> {
            // Curator's manual says that a holder must assume that it has lost the lock when the connection is
            // suspended.
            AtomicBoolean isConnected = new AtomicBoolean(true);
            curator.getConnectionStateListenable().addListener((ignored, state) -> {
                isConnected.set(state.isConnected());
                if (!state.isConnected()) {
                    leave(client);
                }
            });
            InterProcessMutex mutex = new InterProcessMutex(curator, "/mutex");
            while (client.faultsAreActive()) {
                client.attempt(() -> {
                    if (mutex.acquire(random.nextInt(20_000), MILLISECONDS)) {
                        if (isConnected.get()) {
                            enter(client);
                            Thread.sleep(random.nextInt(random.nextBoolean() ? 50 : 5_000));
                            leave(client);
                        }
                        mutex.release();
                    }
                });
            }
            assertThat(client.retryAndGet(() -> mutex.acquire(RECOVERY_SECONDS, SECONDS)))
                    .withFailMessage("%s did not acquire the mutex after the faults ended", client.name())
                    .isTrue();
            client.attempt(mutex::release);
        });
    }

    private void run(Sim sim, Participant participant) {
        int sessionMillis = (int) sim.pick("session-seconds", 2, 4) * 1_000;
        int retries = (int) sim.pick("retries", 1, 5);
        sim.focusOn("org.apache"); // Curator and the client of ZooKeeper
        sim.timeout(Duration.ofMinutes(5));
        sim.invariant("at most one holder", () -> holders.size() <= 1);
        var server = sim.server("zookeeper", ZooKeeperServerMain.class, "2181", "/data", "500")
                .property("zookeeper.admin.enableServer", "false")
                .property("zookeeper.preAllocSize", "64")
                .property("znode.container.checkIntervalMs", "1000")
                .readyOnPort(2181);
        sim.clients((int) sim.pick("clients", 2, 3), client -> {
            // The client stays open until the run ends, because closing its session would remove any leaked znode.
            CuratorFramework curator = CuratorFrameworkFactory.newClient(
                    "zookeeper:2181", sessionMillis, sessionMillis / 2, new ExponentialBackoffRetry(100, retries));
            curator.start();
            participant.run(client, curator, sim.draws("participant", client.id()));
        });
        // Only the server is paused, because a paused client cannot notice that its session has expired.
        sim.run(Faults.of(PARTITION, RESET, CRASH, PAUSE).on(server).during(Duration.ofSeconds(30)));
    }

    private void enter(Client client) {
        System.out.println(client.name() + " becomes the holder");
        holders.add(client.name());
    }

    private void leave(Client client) {
        if (holders.remove(client.name())) {
            System.out.println(client.name() + " is no longer the holder");
        }
    }
}
