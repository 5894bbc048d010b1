package dev.ariadne.sim.effects.rows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the races of an operation, and the serial orders that can explain a failed request or a race. */
public final class Orders {
    /** Ariadne sends a request at most this often, unless the workload itself retries. Each further copy costs one more order for each request. */
    public static final int COPIES_MAX = 4;

    /** Two requests for one entity, which follow the prefix. They may be the same request. */
    public record Race(List<Integer> prefix, int first, int second) {}

    private Orders() {}

    /** Returns each write with itself, and each pair of writes unless the second needs a value from the first. */
    public static List<Race> races(List<Request> requests) {
        List<Race> races = new ArrayList<>();
        for (int second = 0; second < requests.size(); second++) {
            Set<Integer> needed = new TreeSet<>(requests.get(second).needs());
            for (int step = second - 1; step >= 0; step--) {
                needed.addAll(needed.contains(step) ? requests.get(step).needs() : Set.of());
            }
            for (int first = 0; first <= second; first++) {
                if (requests.get(first).isWrite() && requests.get(second).isWrite() && !needed.contains(first)) {
                    Set<Integer> prefix = new TreeSet<>(needed);
                    prefix.addAll(upTo(first));
                    races.add(new Race(List.copyOf(prefix), first, second));
                }
            }
        }
        return races;
    }

    /** Returns each write as the first request, with each of the given reads that needs no value from it or from a later request. */
    public static List<Race> racesWithReads(List<Request> requests, List<Integer> reads) {
        List<Race> races = new ArrayList<>();
        for (int write = 0; write < requests.size(); write++) {
            for (int read : reads) {
                if (requests.get(write).isWrite()
                        && upTo(write).containsAll(requests.get(read).needs())) {
                    races.add(new Race(upTo(write), write, read));
                }
            }
        }
        return races;
    }

    /** @param accumulates selects the steps whose repetition has an effect, so that they need orders with more copies */
    public static List<List<Integer>> all(List<Request> requests, IntPredicate accumulates) {
        Set<List<Integer>> orders = new LinkedHashSet<>();
        for (int step = 0; step < requests.size(); step++) {
            for (int copies = 0; copies <= (accumulates.test(step) ? COPIES_MAX : 2); copies++) {
                orders.add(repeated(step, copies));
            }
        }
        for (Race race : races(requests)) {
            for (List<Integer> pair : List.of(List.of(race.first, race.second), List.of(race.second, race.first))) {
                // The loser of a race is retried once.
                List<Integer> tail = concat(pair, pair.subList(1, accumulates.test(pair.get(1)) ? 2 : 1));
                IntStream.rangeClosed(0, tail.size())
                        .forEach(end -> orders.add(concat(race.prefix, tail.subList(0, end))));
            }
        }
        return List.copyOf(orders);
    }

    /** Returns the steps before the given one. */
    public static List<Integer> upTo(int step) {
        return IntStream.range(0, step).boxed().toList();
    }

    public static List<Integer> repeated(int step, int copies) {
        return concat(upTo(step), Collections.nCopies(copies, step));
    }

    private static List<Integer> concat(List<Integer> first, List<Integer> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
