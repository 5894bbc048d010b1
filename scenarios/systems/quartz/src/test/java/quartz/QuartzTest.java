package quartz;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static java.time.Duration.ofSeconds;

import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs two clustered Quartz schedulers on PostgreSQL. */
class QuartzTest {
    /** Exceeds the sum of the timeouts and retry intervals that can delay a trigger after a fault. */
    private static final Duration RECOVERY = Duration.ofMinutes(4);

    private final Executions executions = new Executions();
    private Postgres db;
    private Cluster nodes;

    @SimTest(seeds = 20)
    void triggers_survive_pauses_and_deployments(Sim sim) {
        start(sim, 1, node -> {});
        run(sim, nodeFaults());
        checkPeriodicTriggers(sim);
    }

    @SimTest(seeds = 20)
    void triggers_survive_database_and_network_faults(Sim sim) {
        start(sim, 1, node -> {});
        run(sim, mixedFaults());
        checkPeriodicTriggers(sim);
    }

    @SimTest(seeds = 20)
    void triggers_survive_faults_with_a_job_listener(Sim sim) {
        start(sim, 1, node -> node.property("audit", "true"));
        run(sim, mixedFaults());
        checkPeriodicTriggers(sim);
    }

    @SimTest(seeds = 20)
    void scheduled_jobs_run_at_least_once(Sim sim) {
        start(sim, 1, node -> node.property("orders", "true"));
        run(sim, mixedFaults());
        List<String> orders = executions.unfinishedOrders();
        checkProgress(
                sim,
                "one-time jobs run",
                () -> executions.unfinishedOrders().stream()
                        .filter(orders::contains)
                        .toList());
    }

    @SimTest(seeds = 20)
    void executions_of_a_job_do_not_overlap(Sim sim) {
        int triggersPerJob = (int) sim.pick("triggersPerJob", 1, 2);
        start(sim, triggersPerJob, node -> {});
        sim.afterEveryEvent(() -> sim.always(
                "executions of a job with " + triggersPerJob + " trigger(s) do not overlap",
                executions.overlaps().isEmpty(),
                () -> executions.overlaps().get(0)));
        run(sim, mixedFaults());
        checkPeriodicTriggers(sim);
    }

    private void start(Sim sim, int triggersPerJob, Consumer<Machine> options) {
        long latencyNanos = Duration.ofMillis(sim.pick("latencyMillis", 1, 50)).toNanos();
        sim.nemesis().usual(LinkQuality.of(new Latency.Uniform(latencyNanos / 2, latencyNanos)));
        sim.bootDatabasesConcurrently(); // the documented seeds and plans depend on this order
        // Without this timeout, a session whose client has vanished would hold Quartz's lock indefinitely.
        db = Postgres.on(sim, "db", Schema.resources("org/quartz/impl/jdbcjobstore/tables_postgres.sql", "audit.sql"))
                .setting("idle_in_transaction_session_timeout", "40s");
        String url = db.url() + "?socketTimeout=" + oneOf(sim, "socketTimeout", 5, 40);
        nodes = sim.cluster("node", 2, SchedulerNode.class, url).readyOnLog("ready");
        nodes.forEach(each -> {
            Machine node = each.machine();
            node.property("jobs", oneOf(sim, "jobs", 1, 1, 3))
                    .property("triggersPerJob", String.valueOf(triggersPerJob))
                    .property("requestRecovery", oneOf(sim, "requestRecovery", false, true))
                    .property("waitForJobs", oneOf(sim, "waitForJobs", false, true))
                    .property("org.quartz.scheduler.batchTriggerAcquisitionMaxCount", oneOf(sim, "batch", 1, 1, 3))
                    .property("org.quartz.scheduler.idleWaitTime", oneOf(sim, "idleWait", 10_000, 30_000, 30_000))
                    .property(
                            "org.quartz.jobStore.acquireTriggersWithinLock",
                            oneOf(sim, "withinLock", false, false, true))
                    .property("org.quartz.jobStore.clusterCheckinInterval", oneOf(sim, "checkin", 5_000, 7_500))
                    .property("org.quartz.jobStore.misfireThreshold", oneOf(sim, "misfire", 20_000, 60_000));
            options.accept(node);
            executions.watch(node);
        });
        sim.afterEveryEvent(executions::forgetStoppedNodes);
    }

    private static String oneOf(Sim sim, String name, Object... values) {
        return values[(int) sim.pick(name, 0, values.length - 1)].toString();
    }

    /** Models a container platform. A pause of 20 s exceeds the time after which Quartz treats a node as failed. */
    private Faults nodeFaults() {
        return Faults.of()
                .plus("long-pause", node -> node.pause(ofSeconds(20)))
                .plus("deployment", any -> restartAllNodes())
                .on(nodes.machines())
                .during(ofSeconds(300))
                .every(ofSeconds(20));
    }

    private Faults mixedFaults() {
        return Faults.of(CRASH, STOP, PAUSE, PARTITION, RESET)
                .plus(db.lostCommitResponse())
                .swarm()
                .during(ofSeconds(200))
                .every(ofSeconds(8))
                .lasting(ofSeconds(40));
    }

    private void restartAllNodes() {
        nodes.machines().forEach(Machine::kill);
        nodes.machines().forEach(Machine::start);
    }

    private void run(Sim sim, Faults faults) {
        sim.client("timer", client -> {
            while (client.faultsAreActive()) {
                Thread.sleep(5_000);
            }
        });
        sim.run(faults);
        sim.sometimes("Quartz treats a live node as failed", executions.liveNodeRecovered());
    }

    private void checkPeriodicTriggers(Sim sim) {
        List<String> triggers =
                db.queryColumn("select trigger_name from qrtz_triggers where trigger_group = 'DEFAULT' order by 1");
        sim.always("the periodic triggers exist", !triggers.isEmpty(), triggers::toString);
        executions.firedTriggers().clear();
        checkProgress(sim, "periodic triggers fire", () -> {
            List<String> silent = new ArrayList<>(triggers);
            silent.removeAll(executions.firedTriggers());
            return silent;
        });
    }

    /** Waits until no trigger is overdue. If some remain, the failure says whether restarting all nodes helps. */
    private void checkProgress(Sim sim, String guarantee, Supplier<List<String>> overdue) {
        if (recovers(sim, overdue)) {
            return;
        }
        String before = describe(overdue.get());
        // The states are part of the check's name, so that a batch reports each kind of stuck trigger separately.
        String check = guarantee + " from the states " + states(overdue.get());
        restartAllNodes();
        boolean restartHelps = recovers(sim, overdue);
        sim.always(check + " after a restart of all nodes", restartHelps, () -> describe(overdue.get()));
        sim.always(check + " without a restart", false, () -> before);
    }

    private static boolean recovers(Sim sim, Supplier<List<String>> overdue) {
        try {
            sim.await("no trigger is overdue", RECOVERY, () -> overdue.get().isEmpty());
            return true;
        } catch (AssertionError timeout) {
            return false;
        }
    }

    private List<String> states(List<String> triggers) {
        return db.queryColumn("select distinct trigger_state from qrtz_triggers where trigger_name in ('"
                + String.join("', '", triggers) + "') order by 1");
    }

    private String describe(List<String> triggers) {
        List<String> states = new ArrayList<>();
        for (String trigger : triggers) {
            String where = " where trigger_name = '" + trigger + "'";
            states.add("%s has the state %s and the fired-trigger records %s"
                    .formatted(
                            trigger,
                            db.queryColumn("select trigger_state from qrtz_triggers" + where),
                            db.query("select instance_name, state from qrtz_fired_triggers" + where)));
        }
        return String.join("; ", states);
    }
}
