package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.harness.OperationCounts;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.machine.RecordedCounts;
import dev.ariadne.sim.nemesis.KindInfo;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.workload.checks.SuccessRate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Adds up what the runs of a batch exercised: their faults, operations and file systems. */
final class Coverage {
    private final Map<String, Long> faults = new TreeMap<>();

    private final Set<String> fileSystems = new TreeSet<>();

    /** Whether any run has reached each line that the test passed to {@link Sim#at}. */
    private final Map<String, Boolean> scriptedLines = new TreeMap<>();

    /** The kinds that the fault windows have requested. */
    private final Set<String> namedKinds = new TreeSet<>();

    private final Map<String, SuccessRate> successRates = new TreeMap<>();

    final Set<ProgramSource> programs = new LinkedHashSet<>();

    private OperationCounts operations = OperationCounts.NONE;
    private boolean hasAbandonedOperation;
    private boolean requiresFaults;
    private boolean hasRequestedKinds;

    private int denseRuns;
    private int failedDenseRuns;
    private long stalls;
    private int passedDataRaceRuns;

    /** Counts a run that has searched the thread schedules, and ignores any other run. */
    void addSchedule(RunSpec spec, RunResult run) {
        if (spec.isDense()) {
            denseRuns++;
            failedDenseRuns += run.failure() == null ? 0 : 1;
            stalls += run instanceof Ended ended ? ended.stalls() : 0;
        } else if (spec.searchesDataRaces() && run.hasPassed()) {
            passedDataRaceRuns++;
        }
    }

    List<String> scheduleLines() {
        List<String> lines = new ArrayList<>();
        if (denseRuns > 0) {
            lines.add(
                    "Dense runs: " + (denseRuns - failedDenseRuns) + " of " + Quantities.count(denseRuns, "further run")
                            + " passed, with " + Quantities.count(stalls, "stall"));
        }
        if (passedDataRaceRuns > 0) {
            lines.add("Thread switches at fields: " + Quantities.count(passedDataRaceRuns, "further run") + " passed");
        }
        return lines;
    }

    void add(Sim sim, boolean generatesFaults) {
        Map<String, Long> generated = generatesFaults ? Simulator.of(sim).faultCounts() : Map.of();
        generated.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
        hasRequestedKinds |= !generated.isEmpty();
        if (generated.isEmpty()) { // the test may have listed its faults itself
            sim.nemesis().effects().forEach((kind, effect) -> faults.merge(kind, effect.felt(), Long::sum));
        }
        operations = operations.plus(Simulator.of(sim).operationCounts());
        Simulator.of(sim)
                .scriptedLines()
                .forEach((line, isReached) -> scriptedLines.merge(line, isReached, Boolean::logicalOr));
        hasAbandonedOperation |= Simulator.of(sim).hasWorkloads()
                && Simulator.of(sim).alarms().observations().stream().anyMatch(Observation::abandonsOperation);
        Simulator.of(sim).successRates().forEach(rate -> successRates.merge(rate.workload(), rate, SuccessRate::plus));
        sim.nemesis()
                .history()
                .windows()
                .forEach(window -> namedKinds.addAll(window.space().kinds()));
        programs.addAll(Simulator.of(sim).inventory().programs());
        namedKinds.removeIf(sim.nemesis()::isImplied);
        requiresFaults |= Simulator.of(sim).requiresFaults();
        if (Simulator.of(sim).hasMachines()) {
            fileSystems.add(Simulator.of(sim).diskModel().label());
        }
    }

    /** Returns whether the test depends on faults, but none had an effect in any seed. */
    boolean lacksFaults() {
        return requiresFaults && faults.values().stream().allMatch(count -> count == 0);
    }

    boolean hasFaults() {
        return requiresFaults;
    }

    boolean hasRequestedKinds() {
        return hasRequestedKinds;
    }

    List<String> unreachedLines() {
        return scriptedLines.entrySet().stream()
                .filter(line -> !line.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether clients attempted operations, and all of them failed. */
    boolean lacksCompletedOperations() {
        return (operations.failed() > 0 || hasAbandonedOperation) && operations.completed() == 0;
    }

    /** Returns the requested kinds of faults that had no effect in any seed. */
    List<String> missingFaults() {
        return faults.entrySet().stream()
                .filter(kind -> kind.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the workloads that hardly ever succeed, and the faults that the test has named in vain.
     *
     * @param seeds see {@link TestResults#complete}
     */
    List<SeedFailure> failures(long seed, OptionalLong seeds) {
        long runs = seeds.orElse(0);
        List<SeedFailure> all = new ArrayList<>();
        for (SuccessRate rate : successRates.values()) {
            rate.check((violation, alarm) -> new SeedFailure(seed, "", violation, alarm))
                    .ifPresent(all::add);
        }
        for (String kind : missingFaults()) {
            if (seeds.isPresent() && namedKinds.contains(kind) && mustHappen(kind, runs) && !lacksFaults()) {
                String detail = "The test requests the fault " + kind + ", but it never happened in "
                        + Quantities.count(runs, "seed")
                        + ". Make the program use what that fault hits, run more seeds, or remove the fault.";
                all.add(new SeedFailure(
                        seed, "", new Violation("Missing fault", 0, detail), new Alarm(detail).identifiedBy(kind)));
            }
        }
        return all;
    }

    /** {@code Faults.usual()} requests its kinds for any program, and a few seeds can miss any built-in kind by chance. */
    private static boolean mustHappen(String kind, long seeds) {
        return KindInfo.all().stream()
                .filter(row -> row.kind().name().equals(kind))
                .allMatch(row -> row.usual() == KindInfo.Usual.NEVER && seeds >= Sweep.SEEDS_MIN);
    }

    /** Returns a phrase that names the file systems, or an empty string if no run had machines. */
    String fileSystems() {
        return fileSystems.isEmpty() ? "" : "file system " + String.join(" or ", fileSystems) + ", ";
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Injected faults: " + counts(faults));
        if (!operations.equals(OperationCounts.NONE)) {
            lines.add("Operations: " + describeOperations());
        }

        return lines;
    }

    /** An attempt may contain recorded operations, or be part of one, so the two kinds are never added up. */
    private String describeOperations() {
        RecordedCounts recorded = operations.recorded();
        if (recorded.invoked() == 0) {
            return counts(operations.byName("operations"));
        }
        Map<String, Long> others = operations.byName("attempts");
        return String.format(
                Locale.ROOT,
                "%,d recorded operations (%,d succeeded, %,d failed, %,d indeterminate)%s",
                recorded.invoked(),
                recorded.succeeded(),
                recorded.failed(),
                recorded.indeterminate(),
                others.isEmpty() ? "" : ", " + counts(others));
    }

    private static String counts(Map<String, Long> counts) {
        String text = counts.entrySet().stream()
                .filter(entry -> entry.getValue() > 0)
                .map(entry -> String.format(Locale.ROOT, "%,d %s", entry.getValue(), entry.getKey()))
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }
}
