package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Encodes operations as arrays of small numbers. Events and times are stored as differences, and labels and rows are
 * stored as indices. Each process has its own row.
 */
final class TimelineColumns {
    private static final int UNKNOWN = 2;

    private final List<Operation> operations;
    private final Predicate<Operation> reads;

    TimelineColumns(List<Operation> operations, Predicate<Operation> reads) {
        this.operations = operations;
        this.reads = reads;
    }

    Map<String, Object> columns() {
        int count = operations.size();
        int[] start = new int[count];
        int[] length = new int[count];
        int[] label = new int[count];
        int[] outcome = new int[count];
        Object[] process = new Object[count];
        Map<String, Integer> labels = new LinkedHashMap<>();
        int last = 0;
        for (int number = 0; number < count; number++) {
            Operation operation = operations.get(number);
            Moment completed = operation.completed();
            int invoked = operation.invoked().event();
            start[number] = invoked - last;
            last = invoked;
            length[number] = completed == null ? 0 : completed.event() - invoked;
            label[number] = labels.computeIfAbsent(Labels.label(operation), unused -> labels.size());
            outcome[number] = outcome(operation);
            process[number] = ReportData.process(operation);
        }
        Map<String, Object> columns = new LinkedHashMap<>();
        columns.put("start", start);
        columns.put("length", length);
        columns.put("label", label);
        columns.put("outcome", outcome);
        columns.put("process", Arrays.asList(process));
        columns.put("row", rows());
        columns.put("labels", new ArrayList<>(labels.keySet()));
        if (operations.stream().allMatch(operation -> operation.invoked().nanos() != Moment.NO_TIME)) {
            times(columns);
        }
        return columns;
    }

    /** Returns 0 for OK, 1 for failed and 2 for indeterminate, plus 4 for a read-only operation. */
    private int outcome(Operation operation) {
        int outcome = operation.ok() ? 0 : operation.outcome() == Outcome.FAIL ? 1 : UNKNOWN;
        return outcome + (reads.test(operation) ? 4 : 0);
    }

    private void times(Map<String, Object> columns) {
        long[] time = new long[operations.size()];
        long[] duration = new long[operations.size()];
        long last = operations.stream()
                .mapToLong(operation -> operation.invoked().nanos())
                .min()
                .orElse(0);
        for (int number = 0; number < time.length; number++) {
            Operation operation = operations.get(number);
            Moment completed = operation.completed();
            long invoked = operation.invoked().nanos();
            time[number] = invoked - last;
            last = invoked;
            boolean known = completed != null && completed.nanos() != Moment.NO_TIME;
            duration[number] = known && completed != null ? Math.max(0, completed.nanos() - invoked) : -1;
        }
        columns.put("time", time);
        columns.put("duration", duration);
    }

    /** Numbers the rows by process. A client that continues under a new process keeps its rows together. */
    private int[] rows() {
        Map<Object, Long> firstProcess = new LinkedHashMap<>();
        Map<Long, Long> clientOf = new LinkedHashMap<>();
        for (Operation operation : operations) {
            firstProcess.putIfAbsent(operation.clientId(), operation.process());
            clientOf.putIfAbsent(operation.process(), firstProcess.get(operation.clientId()));
        }
        Map<Long, Integer> rowOf = new LinkedHashMap<>();
        clientOf.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(process -> rowOf.put(process.getKey(), rowOf.size()));
        return operations.stream()
                .mapToInt(operation -> rowOf.getOrDefault(operation.process(), 0))
                .toArray();
    }
}
