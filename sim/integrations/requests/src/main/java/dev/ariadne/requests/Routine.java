package dev.ariadne.requests;

import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.text.SqlTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The statements that a service repeats without any request, such as the queries of an outbox's poller and the writes of a heartbeat.
 *
 * @param polls the longest interval of each such statement, by its {@link #shapeOf shape}
 * @param writes the shapes of those statements that keep changing rows
 */
record Routine(Map<String, Duration> polls, Set<String> writes) {
    static final Routine NONE = new Routine(Map.of(), Set.of());

    private static final Pattern LITERAL = Pattern.compile("'[^']*+'|\\b\\d++");

    /** A statement recurs if it spans this part of the observation. A backlog of the test causes only a short burst. */
    private static final int SPAN_ONE_IN = 3;

    static Routine of(List<Statement> observed, Duration observation) {
        return new Routine(
                intervalsOf(observed, observation),
                intervalsOf(observed.stream().filter(Statement::hasEffect).toList(), observation)
                        .keySet());
    }

    private static Map<String, Duration> intervalsOf(List<Statement> statements, Duration observation) {
        Map<String, List<Long>> times = new LinkedHashMap<>();
        statements.forEach(each -> times.computeIfAbsent(shapeOf(each.sql()), any -> new ArrayList<>())
                .add(each.nanos()));
        Map<String, Duration> intervals = new LinkedHashMap<>();
        times.forEach((shape, all) -> {
            if (all.get(all.size() - 1) - all.get(0) >= observation.toNanos() / SPAN_ONE_IN) {
                intervals.put(shape, longestInterval(all));
            }
        });
        return intervals;
    }

    static Duration longestInterval(List<Long> nanos) {
        return Duration.ofNanos(IntStream.range(1, nanos.size())
                .mapToLong(index -> nanos.get(index) - nanos.get(index - 1))
                .max()
                .orElse(0));
    }

    private static String shapeOf(String sql) {
        return LITERAL.matcher(sql).replaceAll("?");
    }

    boolean polls(String sql) {
        return polls.containsKey(shapeOf(sql));
    }

    boolean keepsWriting(String sql) {
        return writes.contains(shapeOf(sql));
    }

    Set<String> writtenTables() {
        return writes.stream().flatMap(sql -> SqlTables.writtenBy(sql).stream()).collect(Collectors.toSet());
    }

    /** Returns the longest time after which the service looks at one of the tables again, or zero if it polls none of them. */
    Duration intervalFor(Collection<String> tables) {
        return polls.entrySet().stream()
                .filter(poll -> tables.stream().anyMatch(table -> SqlTables.mentions(poll.getKey(), table)))
                .map(Map.Entry::getValue)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }
}
