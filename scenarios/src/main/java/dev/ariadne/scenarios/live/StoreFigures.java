package dev.ariadne.scenarios.live;

import dev.ariadne.scenarios.live.LoadGenerator.Load;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What {@link StoreBench} has measured, round by round, and its tables. */
final class StoreFigures {
    /** What is measured at a time. */
    record Case(String store, String operation, int clients) {}

    record Measured(Load load, ProcessCost cost) {}

    private final Map<Case, List<Measured>> rounds = new LinkedHashMap<>();

    /** Takes the next round of a case. */
    void add(Case what, Measured measured) {
        rounds.computeIfAbsent(what, key -> new ArrayList<>()).add(measured);
    }

    /** Of each case the round with the median throughput. */
    void printMedians(PrintWriter out) {
        out.printf(
                "%n%-9s %-10s %7s %10s %8s %8s %8s %14s %12s%n",
                "", "", "clients", "per s", "p50 ms", "p99 ms", "p99.9 ms", "CPU s/1,000", "KiB written");
        rounds.forEach((what, all) -> {
            Measured median = median(all, Comparator.comparingDouble(measured -> measured.load.perSecond()));
            Load load = median.load;
            out.printf(
                    Locale.ROOT,
                    "%-9s %-10s %7d %,10.0f %8.2f %8.2f %8.2f %14.3f %12.2f%s%n",
                    what.store,
                    what.operation,
                    what.clients,
                    load.perSecond(),
                    load.millis(50),
                    load.millis(99),
                    load.millis(99.9),
                    1_000 * median.cost.cpuSeconds() / load.operations(),
                    median.cost.writtenBytes() / 1024.0 / load.operations(),
                    load.failures() == 0 ? "" : "  " + load.failures() + " failed");
        });
    }

    /** The throughput of one store by that of another in the same round, for all that both can do. */
    void printRatios(String store, String peer, PrintWriter out) {
        out.printf("%n%-20s %7s %10s   %s%n", store + " / " + peer, "clients", "median", "rounds");
        rounds.forEach((what, ours) -> {
            List<Measured> theirs = rounds.get(new Case(peer, what.operation, what.clients));
            if (what.store.equals(store) && theirs != null) {
                List<Double> ratios = IntStream.range(0, ours.size())
                        .mapToObj(i -> ours.get(i).load.perSecond()
                                / theirs.get(i).load.perSecond())
                        .toList();
                out.printf(
                        Locale.ROOT,
                        "%-20s %7d %10.2f   %s%n",
                        what.operation,
                        what.clients,
                        median(ratios, Comparator.naturalOrder()),
                        ratios.stream()
                                .map(ratio -> String.format(Locale.ROOT, "%.2f", ratio))
                                .collect(Collectors.joining(" ")));
            }
        });
    }

    private static <T> T median(List<T> all, Comparator<T> order) {
        return all.stream().sorted(order).toList().get(all.size() / 2);
    }
}
