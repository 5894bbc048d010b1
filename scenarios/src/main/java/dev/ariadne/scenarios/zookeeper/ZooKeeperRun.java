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
import dev.ariadne.scenarios.zookeeper.Caller.Due;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of an ensemble. An initial quiet period lets the servers' files become durable, and then clients and faults
 * run. After the faults end, the ensemble must respond and all servers must show the same tree. Both checks are
 * repeated after all servers have been killed and restarted. Finally, the clients' history is checked.
 */
public final class ZooKeeperRun implements MachineRun.Phases {
    private static final long EVENTS_MAX = 5_000_000;
    private static final long CHECKER_STEPS_MAX = 2_000_000;

    /**
     * The time to wait for the ensemble. It is long because a failed election is repeated only after up to a minute.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Sim sim;
    private final Counts counts;
    private final Plan plan;
    private final EnsembleSettings settings;
    private final List<Caller> callers = new ArrayList<>();
    private final List<TreeReader> readers = new ArrayList<>();
    private final Ledger ledger;
    private final Ensemble ensemble;

    /** The clients' program, as machines load it. */
    private final Class<?> program;

    /** Whether the faults have ended. */
    private boolean healed;

    private ZooKeeperRun(Sim sim, Counts counts, Plan plan, Release release, List<List<Due>> calls)
            throws ReflectiveOperationException {
        this.sim = sim;
        this.counts = counts;
        this.plan = plan;
        settings = EnsembleSettings.fromText(plan.knobs());
        program = release.clientProgram(sim);
        Consumer<String> complaints = what -> sim.always("Transactions", false, () -> what);
        ledger = new Ledger(complaints);
        sim.diskModel(settings.diskModel());
        Simulator.of(sim).schedule().use(new PlanKnobs(plan.knobs()).scheduling());
        settings.known().forEach(sim::ignoreViolation);
        ensemble = new Ensemble(sim, settings, release.programs(), this::mayBeRenewed);
        for (int client = 0; client < calls.size(); client++) {
            callers.add(new Caller(client, calls.get(client), ledger, sim.world()::now, complaints));
        }
        sim.nemesis().resolveWith(word -> word.equals(ZooKeeper.LEADER) ? ensemble.leader() : OptionalInt.empty());
        Simulator.of(sim).faults(plan.faults());
        ensemble.start();
        ensemble.startClients("clients", program, Collections.nCopies(callers.size(), ensemble.addresses()), callers);
        Simulator.of(sim).atEnd(() -> counts.add(Count.TERMS_WITH_LEADER, ledger.epochs()));
    }

    /**
     * Runs a plan.
     *
     * @param until the simulated time at which the run exceeds its budget
     * @throws IllegalArgumentException if the plan is invalid for an ensemble
     */
    public static MachineRun of(Plan plan, Trace trace, long until) {
        String version = EnsembleSettings.fromText(plan.knobs()).version();
        release(version).warmUp(() -> once(new ZooKeeper(version).plan(0), new Trace(), Long.MAX_VALUE));
        return once(plan, trace, until);
    }

    /** Runs a plan without a warm-up run. The first run in a JVM may have a different trace than later ones. */
    static MachineRun once(Plan plan, Trace trace, long until) {
        EnsembleSettings settings = EnsembleSettings.fromText(plan.knobs());
        Release release = release(settings.version());
        List<List<Due>> calls = calls(plan, settings.clients());
        return MachineRun.of(
                plan, trace, until, EVENTS_MAX, (sim, counts) -> new ZooKeeperRun(sim, counts, plan, release, calls));
    }

    private static Release release(String version) {
        try {
            return Release.of(version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the planned calls of each client. */
    private static List<List<Due>> calls(Plan plan, int clients) {
        List<List<Due>> calls = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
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

    @Override
    public void runPlan() {
        sim.runFor(Duration.ofNanos(settings.end()));
    }

    @Override
    public void recover() {
        Simulator.of(sim).heal();
        sim.runFor(Duration.ofSeconds(1)); // a server may still stop because of an earlier fault
        healed = true;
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
        return ledger.history();
    }

    /**
     * Handles a server that fails to start. If the faults have already ended, the failure is reported as a violation,
     * which ends the run unless it is a known violation.
     */
    private boolean mayBeRenewed(int server, String why) {
        sim.always("Starts", !healed, () -> "zk" + server + " cannot start on a disk that is well: " + why);
        return healed;
    }

    @Override
    public void checkState() throws ReflectiveOperationException {
        List<String> nodes = plan.operations().stream()
                .map(timed -> PlannedCall.parse(timed.operation()).node())
                .distinct()
                .sorted()
                .toList();
        if (!answer(nodes)) {
            return;
        }
        checkLogs();
        List<String> addresses = new ArrayList<>();
        for (Machine server : ensemble.machines()) {
            addresses.add(Ensemble.address(server));
            readers.add(new TreeReader());
        }
        ensemble.startClients("readers", program, addresses, readers);
        String before = agree();
        checkLogs();
        ensemble.kill();
        String after = agree();
        if (before != null && after != null) {
            sim.always(
                    "Durability",
                    before.equals(after),
                    () -> "before all were killed " + before + ", after it " + after);
            answer(nodes);
        }
    }

    /**
     * Makes every client read every znode. Returns false if the ensemble can no longer be expected to respond because a
     * known violation has occurred.
     */
    private boolean answer(List<String> nodes) {
        callers.forEach(caller -> caller.probe(nodes));
        boolean answered = Simulator.of(sim)
                .runUntil(() -> ensemble.isLost() || callers.stream().allMatch(Caller::isIdle), PATIENCE);
        sim.always(
                "Answers",
                answered,
                () -> "clients have no answers " + PATIENCE.toSeconds() + " s after the last fault: " + ensemble);
        return answered && !ensemble.isLost();
    }

    /**
     * Checks that no disk lacks a transaction. A missing transaction may be invisible in the tree, because later
     * transactions may have overwritten its znode.
     */
    private void checkLogs() {
        Set<Long> shown = ledger.transactions();
        for (Machine server : ensemble.machines()) {
            OptionalLong hole = TransactionLog.of(server).hole(shown);
            sim.always(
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
    private @Nullable String agree() {
        readers.forEach(TreeReader::forget);
        Simulator.of(sim)
                .runUntil(
                        () -> ensemble.isLost() || isSame() || readers.stream().allMatch(TreeReader::isSettled),
                        PATIENCE);
        sim.always(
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

    @Override
    public void checkHistory() {
        if (ensemble.isLost()) {
            return;
        }
        Verdict verdict = LinearizabilityChecker.check(
                new AutoEngine(), Models.keyValue(), history(), Limits.steps(CHECKER_STEPS_MAX));
        counts.add(Count.CHECKER_STEPS, verdict.steps());
        counts.add(Count.UNDECIDED, verdict.answer() == Answer.UNKNOWN ? 1 : 0);
        sim.always(
                "Linearizability",
                verdict.answer() != Answer.NOT_LINEARIZABLE,
                () -> "node " + verdict.key()
                        + ": no order explains the completion at event "
                        + verdict.event().getAsInt());
    }

    /** Returns how often each known violation occurred in a finished run. */
    public static SortedMap<String, Long> knownViolations(Sim sim) {
        TreeMap<String, Long> known = new TreeMap<>();
        Simulator.of(sim).checks().passedOver().forEach((text, times) -> known.put("known: " + text, times));
        return known;
    }
}
