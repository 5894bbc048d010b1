package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The totals of some runs, which show whether the runs did useful work. A total has a name and a few numbers, so the totals of different runs
 * and shards can all be added up in the same way.
 */
public final class Statistics {
    /** The total whose first two numbers are the runs and the failed runs. */
    public static final String RUNS = "runs";

    /** The prefix of a counter. */
    public static final String COUNT = "count ";

    /** The prefix of a situation, whose number is that of the runs that reached it. */
    public static final String SITUATION = "situation ";

    /** The prefix of a kind of fault. Its numbers are those of a {@link dev.ariadne.sim.nemesis.Effect}. */
    public static final String EFFECT = "effect ";

    /** The index of the number of faults that had an effect. */
    public static final int FELT = 2;

    private final Map<String, long[]> totals = new LinkedHashMap<>();

    /** Returns the counters and the situations of a test's run. */
    static Statistics of(Sim sim) {
        Statistics counts = new Statistics();
        counts.add(COUNT + "events", sim.world().steps());
        counts.add(COUNT + "simulated millis", sim.world().now() / 1_000_000);
        Simulator.of(sim).operationCounts().all().forEach((name, count) -> counts.add(COUNT + name, count));
        Simulator.of(sim).checks().reached().forEach((name, times) -> counts.addSituation(name, times));
        Simulator.of(sim).buggify().fired().forEach((point, times) -> counts.addSituation("buggify " + point, times));
        return counts;
    }

    public void add(String name, long... values) {
        long[] sums = totals.getOrDefault(name, new long[0]);
        sums = Arrays.copyOf(sums, Math.max(sums.length, values.length));
        for (int i = 0; i < values.length; i++) {
            sums[i] += values[i];
        }
        totals.put(name, sums);
    }

    /** Records how often a single run reached a situation. */
    public void addSituation(String name, long times) {
        add(SITUATION + name.replaceAll("\\s", " "), times > 0 ? 1 : 0);
    }

    public void add(RunResult run) {
        add(run, run.failure() != null);
    }

    public void add(RunResult run, boolean failsTest) {
        add(RUNS, 1, failsTest ? 1 : 0);
        run.counts().totals.forEach(this::add);
        if (run instanceof Ended ended) {
            ended.sim()
                    .nemesis()
                    .effects()
                    .forEach((kind, of) -> add(EFFECT + kind, of.planned(), of.begun(), of.felt(), of.spared()));
        }
    }

    /** Adds one of the {@link #lines}. */
    public void add(List<String> line) {
        add(line.get(0), line.stream().skip(1).mapToLong(Long::parseLong).toArray());
    }

    /** Returns the name and the numbers of each total. */
    public List<List<String>> lines() {
        return totals.entrySet().stream()
                .map(total -> Stream.concat(
                                Stream.of(total.getKey()),
                                Arrays.stream(total.getValue()).mapToObj(Long::toString))
                        .toList())
                .toList();
    }

    public long runs() {
        return get(RUNS, 0);
    }

    public long failures() {
        return get(RUNS, 1);
    }

    /** Returns one number of a total, which is zero if nothing has been added to it. */
    public long get(String name, int index) {
        long[] values = totals.get(name);
        return values == null || index >= values.length ? 0 : values[index];
    }

    /** Returns the situations that at least one run reached. */
    public List<String> reached() {
        return names(SITUATION)
                .filter(name -> get(SITUATION + name, 0) > 0)
                .sorted()
                .toList();
    }

    /** Returns the kinds of faults that had an effect in at least one run. */
    public List<String> effectiveFaults() {
        return names(EFFECT)
                .filter(kind -> get(EFFECT + kind, FELT) > 0)
                .sorted()
                .toList();
    }

    /** Returns one number of each total with the given prefix, by the rest of its name. */
    public SortedMap<String, Long> totals(String prefix, int index) {
        SortedMap<String, Long> some = new TreeMap<>();
        names(prefix).forEach(name -> some.put(name, get(prefix + name, index)));
        return some;
    }

    private Stream<String> names(String prefix) {
        return totals.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()));
    }

    /** Returns tables of the counters, the faults and the situations, including those that never occurred. */
    public List<String> tables() {
        List<String> lines = new ArrayList<>(List.of(row("%-24s %15s %12s", "counter", "total", "per seed")));
        names(COUNT).forEach(name -> {
            long total = get(COUNT + name, 0);
            String label = name.toLowerCase(Locale.ROOT).replace('_', ' ');
            lines.add(row("%-24s %,15d %,12.1f", label, total, total / (double) Math.max(1, runs())));
        });
        List<String> faults = names(EFFECT).sorted().toList();
        if (!faults.isEmpty()) {
            lines.addAll(
                    List.of("", row("%-24s %9s %9s %9s %9s", "fault", "planned", "started", "effective", "skipped")));
        }
        for (String kind : faults) {
            String name = EFFECT + kind;
            lines.add(
                    row("%-24s %,9d %,9d %,9d %,9d", kind, get(name, 0), get(name, 1), get(name, FELT), get(name, 3)));
        }
        addMissing(lines, "had no effect: ", faults, effectiveFaults());
        List<String> situations = names(SITUATION).sorted().toList();
        if (!situations.isEmpty()) {
            lines.addAll(List.of("", row("%-24s %28s", "situation", "seeds that reached it")));
        }
        reached().forEach(name -> lines.add(row("%-24s %,28d", name, get(SITUATION + name, 0))));
        addMissing(lines, "never reached: ", situations, reached());
        return lines;
    }

    private static void addMissing(List<String> lines, String label, List<String> all, List<String> present) {
        List<String> missing =
                all.stream().filter(name -> !present.contains(name)).toList();
        if (!missing.isEmpty()) {
            lines.add("  " + label + String.join(", ", missing));
        }
    }

    private static String row(String format, Object... cells) {
        return "  " + String.format(Locale.ROOT, format, cells);
    }
}
