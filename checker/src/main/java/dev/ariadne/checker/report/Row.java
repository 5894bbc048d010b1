package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.Comparator;
import java.util.List;

/**
 * One row of a chart. An indeterminate operation stays open, so a process that continues after such an operation gets
 * an additional row.
 */
record Row(long process, String client, int number) implements Comparable<Row> {
    private static final Comparator<Row> ORDER =
            Comparator.comparingLong(Row::process).thenComparingInt(Row::number);

    /** Returns the row of an operation, given all operations in the chart. */
    static Row of(Operation operation, List<Operation> shown) {
        long open = shown.stream()
                .filter(other -> other.process() == operation.process()
                        && other.outcome() == Outcome.UNKNOWN
                        && other.invoked().event() < operation.invoked().event())
                .count();
        return new Row(operation.process(), operation.client(), (int) open);
    }

    @Override
    public int compareTo(Row other) {
        return ORDER.compare(this, other);
    }
}
