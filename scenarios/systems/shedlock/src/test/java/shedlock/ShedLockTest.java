package shedlock;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static java.time.Duration.ofSeconds;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Runs ShedLock's {@code JdbcTemplateLockProvider} on PostgreSQL. */
class ShedLockTest {
    private static final Schema SCHEMA = Schema.sql("""
            create table shedlock (
                name varchar(64) primary key, lock_until timestamp, locked_at timestamp, locked_by varchar(255))
            """);

    @SimTest(seeds = 20)
    void a_lock_has_one_holder_at_a_time(Sim sim) {
        run(sim, 3, 1, 5);
    }

    @SimTest(seeds = 20)
    void every_job_runs_again_after_faults(Sim sim) {
        run(sim, (int) sim.pick("nodes", 1, 2), 20, 5);
    }

    /** The driver has no socket timeout by default. */
    @SimTest(seeds = 20)
    void jobs_run_again_without_a_socket_timeout(Sim sim) {
        run(sim, 1, 1, 0);
    }

    private static void run(Sim sim, int size, int jobs, int socketTimeoutSeconds) {
        long latencyNanos = Duration.ofMillis(sim.pick("latencyMillis", 1, 200)).toNanos();
        sim.nemesis().usual(LinkQuality.of(new Latency.Uniform(latencyNanos / 2, latencyNanos)));
        sim.bootDatabasesConcurrently(); // the documented seeds and plans depend on this order
        // Without this timeout, a session whose client has vanished would hold its row lock indefinitely.
        Postgres db = Postgres.on(sim, "db", SCHEMA).setting("idle_in_transaction_session_timeout", "30s");
        Holders holders = new Holders(sim);
        String dbTime = String.valueOf(sim.pick("dbTime", 0, 1) == 1);
        sim.cluster("node", size, JobNode.class, db.url() + "?socketTimeout=" + socketTimeoutSeconds)
                .readyOnLog("ready")
                .forEach(node -> holders.watch(
                        node.machine().property("dbTime", dbTime).property("jobs", String.valueOf(jobs))));
        sim.afterEveryEvent(() -> sim.always(
                "a lock has one holder at a time",
                holders.overlaps().isEmpty(),
                () -> holders.overlaps().get(0)));

        sim.client("timer", client -> {
            while (client.faultsAreActive()) {
                Thread.sleep(1_000);
            }
        });
        sim.run(Faults.of(CRASH, POWER_LOSS, STOP, PAUSE, PARTITION, RESET)
                .plus(db.lostCommitResponse())
                .swarm()
                .during(ofSeconds(40))
                .every(ofSeconds(2))
                .lasting(ofSeconds(15)));

        holders.startedJobs().clear();
        try {
            sim.await(
                    "every job runs",
                    Duration.ofMinutes(5),
                    () -> holders.startedJobs().size() == jobs);
        } catch (AssertionError timeout) {
            // The checks below report the timeout with the state of the lock table.
        }
        boolean allRun = holders.startedJobs().size() == jobs;
        // Two checks, so that a batch reports a missing row and a stuck lock as different kinds of failure.
        List<String> rows = db.queryColumn("select name from shedlock order by 1");
        Supplier<String> state = () -> "%s have run, and %s have a row".formatted(holders.startedJobs(), rows);
        sim.always("every job with a row runs again", holders.startedJobs().containsAll(rows), state);
        sim.always("every job runs again after the faults", allRun, state);
    }
}
