package dev.ariadne.sim.engine.batch;

import com.google.common.collect.Maps;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.check.Gap.Kind;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.schedule.Thresholds;
import dev.ariadne.sim.text.Abbreviation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the gaps of several runs into the list "Not checked", which names what a pass does not cover. */
public final class NotChecked {
    private static final int SHOWN_MAX = 8;
    private static final int WIDTH = 400;

    /** Bounds the memory for a program whose gaps never repeat. */
    private static final int GAPS_MAX = 1_000;

    private final Runner runner;
    private final Map<String, Gap> gaps = new LinkedHashMap<>();

    /** For each comparison, the run that has come closest to its threshold. */
    private final Map<SourceLine, Approach> thresholds = new LinkedHashMap<>();

    private final Set<SourceLine> reachedThresholds = new LinkedHashSet<>();
    private final Set<SourceLine> counters = new LinkedHashSet<>();
    private boolean hasMachines;

    private record Approach(String text, double distance) {}

    public NotChecked(Runner runner) {
        this.runner = runner;
    }

    public void add(Sim sim) {
        Simulator run = Simulator.of(sim);
        hasMachines |= run.hasMachines();
        run.alarms().remarks.gaps().stream()
                .filter(gap -> gap.kind() != Kind.MAPPED_FILE || run.requiresFaults())
                .forEach(this::add);
        run.schedule().thresholds().all().forEach(this::add);
    }

    void add(Gap gap) {
        if (gaps.size() < GAPS_MAX || gap.kind() != Kind.LIMIT) {
            gaps.merge(gap.key(), gap, Gap::plus);
        }
    }

    public void addOmission(String text) {
        add(new Gap(Kind.OMITTED_RUNS, text));
    }

    private void add(Thresholds.Comparison comparison) {
        if (!comparison.staysBelowFixedLimit()) {
            reachedThresholds.add(comparison.line);
            return;
        } else if (comparison.isOfCounter()) {
            counters.add(comparison.line);
        }
        String text = "The counter at " + comparison.line + " reached " + comparison.peak()
                + ", but never its threshold of " + comparison.limit;
        thresholds.merge(
                comparison.line,
                new Approach(text, (double) comparison.limit / Math.max(1, comparison.peak())),
                (earlier, later) -> later.distance < earlier.distance ? later : earlier);
    }

    /** Returns all entries, the most important first. */
    List<String> entries() {
        return all().stream().map(NotChecked::describe).toList();
    }

    List<String> allLines() {
        return underHeading(entries());
    }

    /** Returns the lines for the console, which omit the gaps that most tests have. */
    public List<String> shortLines() {
        List<Gap> all = all();
        List<String> shown = new ArrayList<>();
        all.stream().filter(gap -> !gap.kind().isCommon()).limit(SHOWN_MAX).forEach(gap -> shown.add(describe(gap)));
        long omitted = all.stream().filter(gap -> !gap.kind().isCommon()).count() - shown.size();
        if (omitted > 0) {
            shown.add("and " + omitted + " more");
        }
        return underHeading(shown);
    }

    /** Returns whether the {@link #shortLines} omit any entry. */
    boolean isAbbreviated() {
        return !shortLines().equals(allLines());
    }

    private static List<String> underHeading(List<String> entries) {
        List<String> lines = new ArrayList<>(entries.isEmpty() ? List.of() : List.of("Not checked:"));
        entries.forEach(entry -> lines.add("  - " + entry));
        return lines;
    }

    private static String describe(Gap gap) {
        return Abbreviation.middle(Abbreviation.oneLine(gap.description()), WIDTH);
    }

    private List<Gap> all() {
        List<Gap> all = new ArrayList<>(gaps.values());
        all.removeIf(Gap::isClosed);
        if (hasMachines && runner.isUsersTest()) {
            Maps.filterKeys(thresholds, line -> counters.contains(line) && !reachedThresholds.contains(line))
                    .values()
                    .stream()
                    .sorted(Comparator.comparingDouble(Approach::distance))
                    .forEach(each -> all.add(new Gap(Kind.UNREACHED_THRESHOLD, each.text)));
            runner.testClass()
                    .map(UncalledMethods::of)
                    .orElse(List.of())
                    .forEach(text -> all.add(new Gap(Kind.UNCALLED_METHODS, text)));
        }
        all.sort(Comparator.comparing(Gap::kind));
        return all;
    }
}
