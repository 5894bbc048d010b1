package dev.ariadne.scenarios.lab.bench;

import com.google.common.collect.Lists;
import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects the results of {@link StoreBench} for each round, and prints them as tables. */
final class StoreFigures {
    /** One combination of store, operation and client count. */
    record Case(String store, String operation, int clients) {}

    record Measured(Load load, ProcessCost cost) {
        Measured plus(Measured other) {
            return new Measured(load.plus(other.load), cost.plus(other.cost));
        }
    }

    private final Map<Case, List<Measured>> rounds = new LinkedHashMap<>();

    /** Adds the result of a case's next round. */
    void add(Case what, Measured measured) {
        rounds.computeIfAbsent(what, key -> new ArrayList<>()).add(measured);
    }

    /** Prints the round with the median throughput for each case. */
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

    /**
     * Prints, for each round, the ratios between the throughputs of two stores and between their p99 latencies. Covers
     * only the operations that both stores support.
     */
    void printRatios(String store, String peer, PrintWriter out) {
        out.printf("%n%-20s %7s   %-24s %s%n", store + " / " + peer, "clients", "per s: median (rounds)", "p99");
        rounds.forEach((what, ours) -> {
            List<Measured> theirs = rounds.get(new Case(peer, what.operation, what.clients));
            if (what.store.equals(store) && theirs != null) {
                out.printf(
                        Locale.ROOT,
                        "%-20s %7d   %-24s %s%n",
                        what.operation,
                        what.clients,
                        ratios(each(ours, Load::perSecond), each(theirs, Load::perSecond)),
                        ratios(each(ours, load -> load.millis(99)), each(theirs, load -> load.millis(99))));
            }
        });
    }

    /**
     * Prints a case's median latency as a multiple of the time that two disk syncs took in the same round. Prints
     * nothing if the case was not measured.
     *
     * @param syncMillis the duration of one sync, for each round
     */
    void printBySyncs(Case what, List<Double> syncMillis, PrintWriter out) {
        List<Measured> ours = rounds.get(what);
        if (ours != null) {
            out.printf(
                    Locale.ROOT,
                    "%np50 of %s %s with %d client, divided by the time of two syncs with three concurrent writers: %s%n",
                    what.store,
                    what.operation,
                    what.clients,
                    ratios(each(ours, load -> load.millis(50)), Lists.transform(syncMillis, one -> 2 * one)));
        }
    }

    private static List<Double> each(List<Measured> all, Function<Load, Double> figure) {
        return Lists.transform(all, measured -> figure.apply(measured.load));
    }

    /** Formats the median ratio, followed by the ratio of each round. */
    private static String ratios(List<Double> dividends, List<Double> divisors) {
        List<Double> ratios = IntStream.range(0, dividends.size())
                .mapToObj(i -> dividends.get(i) / divisors.get(i))
                .toList();
        return ratios.stream()
                .map(StoreFigures::ratio)
                .collect(Collectors.joining(" ", ratio(median(ratios, Comparator.naturalOrder())) + " (", ")"));
    }

    private static String ratio(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }

    private static <T> T median(List<T> all, Comparator<T> order) {
        return all.stream().sorted(order).toList().get(all.size() / 2);
    }
}
