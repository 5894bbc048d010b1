package dev.ariadne.scenarios.zookeeper;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.AutoEngine;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import dev.ariadne.scenarios.machines.MachineRun;
import dev.ariadne.scenarios.machines.PlanKnobs;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.zookeeper.Caller.Due;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One run of an ensemble. An initial quiet period lets the servers' files become durable, and then clients and faults
 * run. After the faults end, the ensemble must respond and all servers must show the same tree. Both checks are
 * repeated after all servers have been killed and restarted. Finally, the clients' history is checked.
 */
public final class ZooKeeperRun {
    private static final long EVENTS_MAX = 5_000_000;
    private static final long CHECKER_STEPS_MAX = 2_000_000;

    /**
     * The time to wait for the ensemble. It is long because a failed election is repeated only after up to a minute.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Plan plan;
    private final EnsembleSettings settings;
    private final List<Caller> callers = new ArrayList<>();
    private final List<TreeReader> readers = new ArrayList<>();
    private @Nullable Ledger ledger;
    private @Nullable MachineRun finished;

    /** Whether the faults have ended. */
    private boolean healed;

    private ZooKeeperRun(Plan plan) {
        this.plan = plan;
        settings = EnsembleSettings.fromText(plan.knobs());
    }

    /**
     * Runs a plan.
     *
     * @param until the simulated time at which the run exceeds its budget
     * @throws IllegalArgumentException if the plan is invalid for an ensemble
     */
    public static ZooKeeperRun of(Plan plan, Trace trace, long until) {
        String version = EnsembleSettings.fromText(plan.knobs()).version();
        release(version).warmUp(() -> once(new ZooKeeper(version).plan(0), new Trace(), Long.MAX_VALUE));
        return once(plan, trace, until);
    }

    /** Runs a plan to its end. */
    public static ZooKeeperRun of(Plan plan, Trace trace) {
        return of(plan, trace, Long.MAX_VALUE);
    }

    /** Runs a plan without a warm-up run. The first run in a JVM may have a different trace than later ones. */
    static ZooKeeperRun once(Plan plan, Trace trace, long until) {
        ZooKeeperRun run = new ZooKeeperRun(plan);
        Release release = release(run.settings.version());
        List<List<Due>> calls = run.calls();
        run.finished = MachineRun.of(
                plan, trace, until, EVENTS_MAX, (sim, counts) -> run.prepare(sim, counts, release, calls));
        run.counts()
                .add(Count.TERMS_WITH_LEADER, Objects.requireNonNull(run.ledger).epochs());
        return run;
    }

    private static Release release(String version) {
        try {
            return Release.of(version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the planned calls of each client. */
    private List<List<Due>> calls() {
        List<List<Due>> calls = new ArrayList<>();
        for (int client = 0; client < settings.clients(); client++) {
            calls.add(new ArrayList<>());
        }
        for (Plan.TimedOperation timed : plan.operations()) {
            PlannedCall call = PlannedCall.parse(timed.operation());
            if (call.client() >= calls.size()) {
                throw new IllegalArgumentException("there is no client " + call.client());
            }
            calls.get(call.client()).add(new Due(timed.at(), call));
        }
        return calls;
    }

    private MachineRun.Phases prepare(Sim playing, Counts counts, Release release, List<List<Due>> calls)
            throws ReflectiveOperationException {
        ClassLoader programs = release.programs();
        Class<?> type = programs.loadClass("zookeeper.Clients");
        TestClasses classes = TestClasses.of(type);
        Simulator.of(playing).atEnd(classes::close);
        Ledger seen = new Ledger(what -> playing.always("Transactions", false, () -> what));
        ledger = seen;
        playing.diskModel(settings.diskModel());
        Simulator.of(playing).schedule().use(new PlanKnobs(plan.knobs()).scheduling());
        settings.known().forEach(playing::ignoreViolation);
        Ensemble ensemble =
                new Ensemble(playing, settings, programs, (server, why) -> mayBeRenewed(playing, server, why));
        for (int client = 0; client < calls.size(); client++) {
            callers.add(new Caller(
                    client,
                    calls.get(client),
                    seen,
                    playing.world()::now,
                    what -> playing.always("Transactions", false, () -> what)));
        }
        playing.nemesis().resolveWith(word -> word.equals(ZooKeeper.LEADER) ? ensemble.leader() : OptionalInt.empty());
        Simulator.of(playing).faults(plan.faults());
        ensemble.start();
        Simulator.of(playing)
                .machine("clients", programs)
                .property("org.slf4j.simpleLogger.defaultLogLevel", "warn")
                .run(clients(
                        classes.find(type),
                        Collections.nCopies(callers.size(), ensemble.addresses()),
                        settings.sessionMillis(),
                        callers));
        return new MachineRun.Phases() {
            @Override
            public void runPlan() {
                playing.runFor(Duration.ofNanos(settings.end()));
            }

            @Override
            public void recover() {
                Simulator.of(playing).heal();
                playing.runFor(Duration.ofSeconds(1)); // a server may still stop because of an earlier fault
                healed = true;
            }

            @Override
            public void checkState() throws ReflectiveOperationException {
                demand(playing, ensemble, classes.find(type));
            }

            @Override
            public void checkHistory() {
                if (!ensemble.isLost()) {
                    checkLinearizability(playing, counts, seen.history());
                }
            }

            @Override
            public MachineRun.Operations operations() {
                return new MachineRun.Operations(
                        callers.stream().mapToLong(Caller::done).sum(),
                        /* refused= */ 0,
                        callers.stream().mapToLong(Caller::unknown).sum());
            }

            @Override
            public History history() {
                return seen.history();
            }
        };
    }

    /**
     * Handles a server that fails to start. If the faults have already ended, the failure is reported as a violation,
     * which ends the run unless it is a known violation.
     */
    private boolean mayBeRenewed(Sim playing, int server, String why) {
        playing.always("Starts", !healed, () -> "zk" + server + " cannot start on a disk that is well: " + why);
        return healed;
    }

    /** Returns the client program for a machine. The objects that choose its calls live outside that machine. */
    static Task clients(
            Class<?> type, List<String> servers, int sessionMillis, List<? extends UnaryOperator<List<Object>>> callers)
            throws ReflectiveOperationException {
        List<UnaryOperator<List<Object>>> outside = new ArrayList<>();
        callers.forEach(caller -> outside.add(answer -> SimThread.simulate(() -> caller.apply(answer))));
        return (Task)
                type.getConstructor(List.class, int.class, List.class).newInstance(servers, sessionMillis, outside);
    }

    private void demand(Sim playing, Ensemble ensemble, Class<?> type) throws ReflectiveOperationException {
        List<String> nodes = plan.operations().stream()
                .map(timed -> PlannedCall.parse(timed.operation()).node())
                .distinct()
                .sorted()
                .toList();
        if (!answer(playing, ensemble, nodes)) {
            return;
        }
        checkLogs(playing, ensemble);
        List<String> addresses = new ArrayList<>();
        for (Machine server : ensemble.machines()) {
            addresses.add(Ensemble.address(server));
            readers.add(new TreeReader());
        }
        Simulator.of(playing)
                .machine("readers", ensemble.programs())
                .property("org.slf4j.simpleLogger.defaultLogLevel", "warn")
                .run(clients(type, addresses, settings.sessionMillis(), readers));
        String before = agree(playing, ensemble);
        checkLogs(playing, ensemble);
        ensemble.kill();
        String after = agree(playing, ensemble);
        if (before != null && after != null) {
            playing.always(
                    "Durability",
                    before.equals(after),
                    () -> "before all were killed " + before + ", after it " + after);
            answer(playing, ensemble, nodes);
        }
    }

    /**
     * Makes every client read every znode. Returns false if the ensemble can no longer be expected to respond because a
     * known violation has occurred.
     */
    private boolean answer(Sim playing, Ensemble ensemble, List<String> nodes) {
        callers.forEach(caller -> caller.probe(nodes));
        boolean answered = Simulator.of(playing)
                .runUntil(() -> ensemble.isLost() || callers.stream().allMatch(Caller::isIdle), PATIENCE);
        playing.always(
                "Answers",
                answered,
                () -> "clients have no answers " + PATIENCE.toSeconds() + " s after the last fault: " + ensemble);
        return answered && !ensemble.isLost();
    }

    /**
     * Checks that no disk lacks a transaction. A missing transaction may be invisible in the tree, because later
     * transactions may have overwritten its znode.
     */
    private void checkLogs(Sim playing, Ensemble ensemble) {
        Set<Long> shown = Objects.requireNonNull(ledger).transactions();
        for (Machine server : ensemble.machines()) {
            OptionalLong hole = TransactionLog.of(server).hole(shown);
            playing.always(
                    "Log",
                    hole.isEmpty(),
                    () -> "%s has no transaction %x on its disk%s, but later ones: %s"
                            .formatted(
                                    server.name(),
                                    hole.getAsLong(),
                                    shown.contains(hole.getAsLong()) ? ", which clients were shown" : "",
                                    ensemble));
        }
    }

    /**
     * Waits until all servers show the same tree, and returns it. Returns null if they never agree because of a known
     * violation.
     */
    private @Nullable String agree(Sim playing, Ensemble ensemble) {
        readers.forEach(TreeReader::forget);
        Simulator.of(playing)
                .runUntil(
                        () -> ensemble.isLost() || isSame() || readers.stream().allMatch(TreeReader::isSettled),
                        PATIENCE);
        playing.always(
                "Agreement",
                ensemble.isLost() || isSame(),
                () -> "servers show different nodes after the last fault: " + ensemble + "; "
                        + readers.stream().map(TreeReader::tree).toList());
        return ensemble.isLost() || !isSame() ? null : readers.get(0).tree();
    }

    private boolean isSame() {
        return readers.get(0).tree() != null
                && readers.stream().map(TreeReader::tree).distinct().count() == 1;
    }

    private static void checkLinearizability(Sim playing, Counts counts, History history) {
        Verdict verdict = LinearizabilityChecker.check(
                new AutoEngine(), Models.keyValue(), history, Limits.steps(CHECKER_STEPS_MAX));
        counts.add(Count.CHECKER_STEPS, verdict.steps());
        counts.add(Count.UNDECIDED, verdict.answer() == Answer.UNKNOWN ? 1 : 0);
        playing.always(
                "Linearizability",
                verdict.answer() != Answer.NOT_LINEARIZABLE,
                () -> "node " + verdict.key()
                        + ": no order explains the completion at event "
                        + verdict.event().getAsInt());
    }

    // Results.

    private MachineRun finished() {
        return Objects.requireNonNull(finished, "the run has not finished");
    }

    /** Returns the first violation, or null. */
    public @Nullable Violation violation() {
        return Violation.firstOf(sim());
    }

    public Counts counts() {
        return finished().counts();
    }

    /** Returns the known violations that occurred. */
    public SortedMap<String, Long> situations() {
        TreeMap<String, Long> situations = new TreeMap<>();
        Simulator.of(sim()).checks().passedOver().forEach((text, times) -> situations.put("known: " + text, times));
        return situations;
    }

    public SortedMap<String, Effect> effects() {
        return sim().nemesis().effects();
    }

    public History history() {
        return finished().history();
    }

    public Sim sim() {
        return finished().sim();
    }
}
