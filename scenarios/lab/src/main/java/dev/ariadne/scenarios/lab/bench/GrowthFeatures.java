package dev.ariadne.scenarios.lab.bench;

import static com.google.common.base.Verify.verify;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.scenarios.catalog.StandardSwarm;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.lab.bench.GrowthProgram.Job;
import dev.ariadne.scenarios.lab.bench.GrowthTable.Feature;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.function.IntFunction;

/** The rows of the {@link GrowthTable}. Each job checks its own result, so that an early end cannot look like a low cost. */
final class GrowthFeatures {
    private static final long SEED = 1;

    private GrowthFeatures() {}

    static List<Feature> all() {
        return List.of(
                onMachine("threads, each with 200 turns", 20, Job.THREADS),
                onMachine("timers", 10_000, Job.TIMERS),
                onMachine("requests on one connection", 2_000, Job.REQUESTS),
                onMachine("open connections, each with 10 requests", 100, Job.CONNECTIONS),
                onMachine("synced files", 500, Job.FILES),
                onMachine("MiB in one file", 5, Job.LARGE_FILE),
                new Feature(
                        "machines, each with 200 requests", 5, count -> () -> runMachines(count, Job.REQUESTS, 200)),
                new Feature("power losses, each after a new file of 1 MiB", 5, count -> () -> losePower(count)),
                new Feature(
                        "seconds of the store under faults",
                        30,
                        seconds -> () -> runStore(storePlan(seconds, 0), new Trace())),
                ofPage("seconds of the traced store", 5, seconds -> storePlan(seconds, 0)),
                ofPage("bytes in each value of the traced store", 250, bytes -> storePlan(5, bytes)),
                new Feature("puts on a real store, with as many keys", 20_000, count -> {
                    List<byte[]> puts = StoreRequests.puts(count);
                    return () -> GrowthNodes.loadStore(puts);
                }),
                new Feature(
                        "thousands of commands that a real Replica keeps",
                        50,
                        count -> () -> GrowthNodes.loadReplica(count)),
                ofHistory("operations on a register", "register", length -> SyntheticHistory.register(length, 10)),
                ofHistory(
                        "operations on a register, with a stale read",
                        "register",
                        length -> SyntheticHistory.register(length, 10).withStaleRead()),
                ofHistory(
                        "operations on 10 keys, with repeated values",
                        "key-value",
                        length -> SyntheticHistory.register(length, 10)
                                .withKeys(10)
                                .withValues(5)),
                new Feature("list-append transactions", 20_000, count -> {
                    TransactionHistory history = TransactionTable.history(new SyntheticTransactions(count, true));
                    return () -> TransactionTable.check(history, /* skew= */ true);
                }));
    }

    private static Feature onMachine(String name, int usualSize, Job job) {
        return new Feature(name, usualSize, size -> () -> runMachines(1, job, size));
    }

    private static void runMachines(int count, Job job, int size) {
        simulate(sim -> {
            for (int i = 0; i < count; i++) {
                start(sim, "machine-" + i, job, size);
            }
            sim.awaitReady();
        });
    }

    private static void losePower(int count) {
        simulate(sim -> {
            Machine machine = start(sim, "machine", Job.LARGE_FILE, 1);
            for (int i = 0; i < count; i++) {
                sim.awaitReady();
                machine.powerOff();
                machine.start();
            }
        });
    }

    private static Machine start(Sim sim, String name, Job job, int size) {
        return sim.server(name, GrowthProgram.class, job.name(), Integer.toString(size))
                .readyOnLog(GrowthProgram.DONE);
    }

    private static void simulate(Simulation simulation) {
        Sim sim = Sim.play(simulation, SEED, Budget.USUAL, new Trace());
        verify(sim.violation() == null, "%s", sim.violation());
    }

    private static Plan storePlan(int seconds, int valueBytes) {
        Plan plan = StandardSwarm.plan(SEED, StandardSwarm.NODES, seconds);
        return plan.withKnobs(
                Knobs.fromText(plan.knobs()).with(Knob.VALUE_BYTES, valueBytes).toText());
    }

    private static void runStore(Plan plan, Trace trace) {
        RunReport report = Run.of(plan, trace);
        verify(report.violation() == null, "%s", report.violation());
    }

    private static Feature ofPage(String name, int usualSize, IntFunction<Plan> plans) {
        Feature run = new Feature(name, usualSize, size -> () -> traceStore(plans.apply(size)));
        return run.page(size -> {
            Chronicle chronicle = traceStore(plans.apply(size));
            return () -> verify(new Page(name, "", chronicle).html().endsWith("</html>\n"), "incomplete page");
        });
    }

    /** Traces a run in the same way as the command {@code replay} without {@code --trace}. */
    private static Chronicle traceStore(Plan plan) {
        Chronicle chronicle = new Chronicle();
        runStore(plan, new Trace(line -> {}, chronicle));
        return chronicle;
    }

    private static Feature ofHistory(String name, String model, IntFunction<SyntheticHistory> shapes) {
        return new Feature(name, 50_000, length -> {
            SyntheticHistory shape = shapes.apply(length);
            History history = shape.play(SEED);
            Answer expected =
                    shape.staleAfter() == SyntheticHistory.NEVER ? Answer.LINEARIZABLE : Answer.NOT_LINEARIZABLE;
            return () -> {
                Answer answer = LinearizabilityChecker.check(
                                Models.named(model, null), history, Limits.steps(Long.MAX_VALUE))
                        .answer();
                verify(answer == expected, "%s: %s", name, answer);
            };
        });
    }
}
