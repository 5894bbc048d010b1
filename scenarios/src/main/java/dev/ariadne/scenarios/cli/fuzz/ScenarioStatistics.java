package dev.ariadne.scenarios.cli.fuzz;

import com.google.common.base.Splitter;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.sim.nemesis.Effect;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The combined results of many runs of a scenario, including counters that show whether the runs did any useful work.
 */
final class ScenarioStatistics {
    private final PlanSource scenario;
    private final Counts counts = new Counts();

    /** The number of runs that reached each situation. */
    private final SortedMap<String, Long> situations = new TreeMap<>();

    private final SortedMap<String, Effect> effects = new TreeMap<>();

    private long runs;
    private long failures;
    private long committedUnderFaults;
    private long changedLeaders;
    private long undecided;

    ScenarioStatistics(PlanSource scenario) {
        this.scenario = scenario;
        scenario.situations().forEach(situation -> situations.put(situation, 0L));
    }

    void add(RunReport report) {
        runs++;
        failures += report.violation() == null ? 0 : 1;
        committedUnderFaults += report.counts().get(Count.DONE_UNDER_FAULTS) > 0 ? 1 : 0;
        changedLeaders += report.counts().get(Count.TERMS_WITH_LEADER) > 1 ? 1 : 0;
        undecided += report.counts().get(Count.UNDECIDED) > 0 ? 1 : 0;
        counts.addAll(report.counts());
        report.effects().forEach((kind, effect) -> effects.merge(kind, effect, Effect::plus));
        report.situations().forEach((name, times) -> situations.merge(name, times > 0 ? 1L : 0L, Long::sum));
    }

    long failures() {
        return failures;
    }

    /** Serializes the report as names and numbers, from which {@link #add(List)} restores it. */
    List<List<String>> toLines() {
        List<List<String>> lines = new ArrayList<>();
        lines.add(line("runs", runs, failures, committedUnderFaults, changedLeaders, undecided));
        for (Count count : Count.values()) {
            if (counts.get(count) != 0) {
                lines.add(line("count " + count, counts.get(count)));
            }
        }
        effects.forEach((kind, effect) ->
                lines.add(line("effect " + kind, effect.planned(), effect.begun(), effect.felt(), effect.spared())));
        situations.forEach((name, met) -> lines.add(line("situation " + name, met)));
        return lines;
    }

    private static List<String> line(String name, long... values) {
        return Stream.concat(Stream.of(name), LongStream.of(values).mapToObj(Long::toString))
                .toList();
    }

    /** Merges a line from another batch of the same scenario. */
    void add(List<String> line) {
        long[] values = line.stream().skip(1).mapToLong(Long::parseLong).toArray();
        List<String> name = Splitter.on(' ').limit(2).splitToList(line.get(0));
        switch (name.get(0)) {
            case "runs" -> {
                runs += values[0];
                failures += values[1];
                committedUnderFaults += values[2];
                changedLeaders += values[3];
                undecided += values[4];
            }
            case "count" -> counts.add(Count.valueOf(name.get(1)), values[0]);
            case "effect" ->
                effects.merge(name.get(1), new Effect(values[0], values[1], values[2], values[3]), Effect::plus);
            case "situation" -> situations.merge(name.get(1), values[0], Long::sum);
            default -> throw new IllegalArgumentException("unknown total in a batch result: " + line);
        }
    }

    /** Returns the activities that the scenario requires but that did not occur in the batch. */
    List<String> missing() {
        List<String> missing = new ArrayList<>();
        require(Count.OPERATIONS_DONE, "no operation completed", missing);
        require(Count.TERMS_WITH_LEADER, "no leader was elected", missing);
        if (scenario.hasFaults()) {
            require(Count.FAULTS, "no fault was planned", missing);
            require(Count.DONE_UNDER_FAULTS, "no operation completed during faults", missing);
            if (effects.values().stream().allMatch(effect -> effect.felt() == 0)) {
                missing.add("no fault had an effect");
            }
        }
        return missing;
    }

    private void require(Count count, String otherwise, List<String> missing) {
        if (counts.get(count) == 0) {
            missing.add(otherwise);
        }
    }

    /** Prints a summary of one or two lines. */
    void print(PrintWriter out, double seconds) {
        out.printf(Locale.ROOT, "%s, %,d seeds in %.1f s: ", scenario.text(), runs, seconds);
        out.println(failures == 0 ? "nothing found" : failures + " of " + runs + " seeds failed");
        List<String> missing = missing();
        if (!missing.isEmpty()) {
            out.println("VACUOUS: " + String.join(", ", missing));
        }
    }

    /** Prints the statistics of all runs, including the events that never occurred. */
    void printStats(PrintWriter out) {
        out.printf(Locale.ROOT, "  %-24s %15s %12s%n", "counter", "total", "per seed");
        for (Count count : scenario.counts()) {
            double mean = counts.get(count) / (double) Math.max(1, runs);
            out.printf(Locale.ROOT, "  %-24s %,15d %,12.1f%n", count.text(), counts.get(count), mean);
        }
        out.println();
        share(out, "seeds that committed under faults", committedUnderFaults);
        share(out, "seeds with leaders in several terms", changedLeaders);
        share(out, "seeds left undecided", undecided);
        printEffects(out);
        printSituations(out);
        if (scenario.counts().contains(Count.CPU_MICROS)) {
            printSpeed(out);
        }
        out.println();
    }

    private void printSpeed(PrintWriter out) {
        double cpuSeconds = Math.max(1, counts.get(Count.CPU_MICROS)) / 1e6;
        out.printf(
                Locale.ROOT,
                "%n  per CPU-second: %,.1f seeds, %,.0f simulated seconds, %,.0f messages delivered%n",
                runs / cpuSeconds,
                counts.get(Count.SIMULATED_MILLIS) / 1e3 / cpuSeconds,
                counts.get(Count.MESSAGES_DELIVERED) / cpuSeconds);
    }

    private void printEffects(PrintWriter out) {
        if (effects.isEmpty()) {
            return;
        }
        out.printf(Locale.ROOT, "%n  %-24s %9s %9s %9s %9s%n", "fault", "planned", "started", "effective", "skipped");
        List<String> never = new ArrayList<>();
        effects.forEach((kind, effect) -> {
            out.printf(
                    Locale.ROOT,
                    "  %-24s %,9d %,9d %,9d %,9d%n",
                    kind,
                    effect.planned(),
                    effect.begun(),
                    effect.felt(),
                    effect.spared());
            if (effect.felt() == 0) {
                never.add(kind);
            }
        });
        if (!never.isEmpty()) {
            out.println("  had no effect: " + String.join(", ", never));
        }
    }

    private void printSituations(PrintWriter out) {
        if (situations.isEmpty()) {
            return;
        }
        out.printf(Locale.ROOT, "%n  %-24s %28s%n", "situation", "seeds that reached it");
        List<String> never = new ArrayList<>();
        situations.forEach((name, met) -> {
            if (met == 0) {
                never.add(name);
            } else {
                out.printf(Locale.ROOT, "  %-24s %,28d%n", name, met);
            }
        });
        if (!never.isEmpty()) {
            out.println("  never reached: " + String.join(", ", never));
        }
    }

    private void share(PrintWriter out, String what, long count) {
        out.printf(Locale.ROOT, "  %-40s %6.2f %%%n", what, 100.0 * count / Math.max(1, runs));
    }
}
