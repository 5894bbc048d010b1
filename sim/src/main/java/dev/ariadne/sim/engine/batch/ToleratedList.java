package dev.ariadne.sim.engine.batch;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.check.Tolerated;
import dev.ariadne.sim.check.Tolerated.Kind;
import dev.ariadne.sim.engine.finding.RunId;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.schedule.Thresholds;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Ranks the errors and gaps that a batch has tolerated. They often show which assertion or operation a test lacks. */
final class ToleratedList {
    private static final int ENTRIES_MAX = 5;
    private static final int WIDTH = 200;

    /** The gaps that apply to the whole test, so that no run needs to be named. */
    private static final Set<Kind> OF_ALL_RUNS =
            EnumSet.of(Kind.SHARED_ENUM, Kind.OMITTED_DISK_FAULTS, Kind.MAPPED_FILE, Kind.UNOBSERVED_DATA);

    private static final Set<Kind> GAPS =
            Sets.union(OF_ALL_RUNS, EnumSet.of(Kind.UNREACHED_THRESHOLD, Kind.UNCALLED_METHODS, Kind.WORKLOAD_GAP));

    /** Bounds the memory for a program whose error messages never repeat. */
    private static final int ERRORS_MAX = 1_000;

    private final Runner runner;
    private final Map<String, Entry> errors = new LinkedHashMap<>();
    private final Map<SourceLine, Entry> thresholds = new LinkedHashMap<>();
    private final Set<SourceLine> reachedThresholds = new LinkedHashSet<>();
    private final Set<SourceLine> counters = new LinkedHashSet<>();
    private boolean hasMachines;

    /**
     * One line of the list.
     *
     * @param run null if the entry applies to all runs
     * @param rank orders the entries of one kind, the lowest first. A rare error is more suspicious than one that every outage causes.
     */
    private record Entry(Kind kind, String text, @Nullable RunId run, double rank) {
        Entry plus(Entry other) {
            Entry simpler =
                    RunId.SIMPLEST_FIRST.compare(Objects.requireNonNull(run), Objects.requireNonNull(other.run)) <= 0
                            ? this
                            : other;
            return new Entry(kind, simpler.text, simpler.run, rank + other.rank);
        }
    }

    ToleratedList(Runner runner) {
        this.runner = runner;
    }

    void add(RunId run, Sim sim) {
        hasMachines |= Simulator.of(sim).hasMachines();
        for (Tolerated error : Simulator.of(sim).tolerated()) {
            if (OF_ALL_RUNS.contains(error.kind())) {
                if (Simulator.of(sim).requiresFaults() || error.kind() != Kind.MAPPED_FILE) {
                    errors.putIfAbsent(error.key(), new Entry(error.kind(), error.description(), null, 0));
                }
            } else if (errors.size() < ERRORS_MAX || error.kind() != Kind.ERROR_LOG) {
                errors.merge(error.key(), new Entry(error.kind(), error.description(), run, 1), Entry::plus);
            }
        }
        Simulator.of(sim).schedule().thresholds().all().forEach(comparison -> add(run, comparison));
    }

    private void add(RunId run, Thresholds.Comparison comparison) {
        if (!comparison.staysBelowFixedLimit()) {
            reachedThresholds.add(comparison.line);
            return;
        } else if (comparison.isOfCounter()) {
            counters.add(comparison.line);
        }
        String text = "The counter at " + comparison.line + " reached " + comparison.peak()
                + ", but never its threshold of " + comparison.limit;
        Entry entry = new Entry(
                Kind.UNREACHED_THRESHOLD, text, run, (double) comparison.limit / Math.max(1, comparison.peak()));
        thresholds.merge(comparison.line, entry, (earlier, later) -> later.rank < earlier.rank ? later : earlier);
    }

    List<String> lines() {
        return best(allEntries()).stream().map(this::describe).toList();
    }

    /** Returns the lines with a label that distinguishes an error from a gap in the test. */
    List<String> summary() {
        List<Entry> all = allEntries();
        List<String> lines = new ArrayList<>();
        best(all)
                .forEach(entry ->
                        lines.add((GAPS.contains(entry.kind) ? "Not tested: " : "Tolerated: ") + describe(entry)));
        if (all.size() > ENTRIES_MAX) {
            lines.add("Further errors and gaps that are not listed: " + (all.size() - ENTRIES_MAX));
        }
        return lines;
    }

    /** Returns the only gaps that the console shows, because the user probably expects those faults, and expects that data to be checked. */
    List<String> unexpectedGaps() {
        return errors.values().stream()
                .filter(entry -> entry.kind == Kind.OMITTED_DISK_FAULTS || entry.kind == Kind.UNOBSERVED_DATA)
                .map(entry -> "Not tested: " + describe(entry))
                .toList();
    }

    /** Returns the numbers of errors and of gaps, as phrases. */
    List<String> counts() {
        Map<String, Long> nouns = new TreeMap<>();
        allEntries()
                .forEach(entry -> nouns.merge(
                        GAPS.contains(entry.kind) ? "untested situation" : "tolerated error", 1L, Long::sum));
        return nouns.entrySet().stream()
                .map(each -> Quantities.count(each.getValue(), each.getKey()))
                .toList();
    }

    private String describe(Entry entry) {
        return Abbreviation.middle(entry.text.replaceAll("\\s+", " "), WIDTH)
                + (entry.run == null ? "" : " (" + entry.run.argument(runner) + ")");
    }

    /** Returns no entries for a built-in scenario, which has oracles instead. */
    private List<Entry> allEntries() {
        if (!hasMachines || !runner.isUsersTest()) {
            return List.of();
        }
        List<Entry> all = new ArrayList<>(errors.values());
        all.addAll(Maps.filterKeys(thresholds, line -> counters.contains(line) && !reachedThresholds.contains(line))
                .values());
        runner.testClass()
                .map(UncalledMethods::of)
                .orElse(List.of())
                .forEach(text -> all.add(new Entry(Kind.UNCALLED_METHODS, text, null, 0)));
        all.sort(Comparator.comparing(Entry::kind).thenComparingDouble(Entry::rank));
        return all;
    }

    /** Returns the best entry of each kind, and then further entries until the list is full. */
    private static List<Entry> best(List<Entry> all) {
        ListMultimap<Kind, Entry> byKind = Multimaps.index(all, Entry::kind);
        return all.stream()
                .sorted(Comparator.comparingInt(entry -> byKind.get(entry.kind).indexOf(entry)))
                .limit(ENTRIES_MAX)
                .sorted(Comparator.comparing(Entry::kind))
                .toList();
    }
}
