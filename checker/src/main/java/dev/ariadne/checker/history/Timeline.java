package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Turns operations with timestamps into a history, by numbering their calls and returns in order of time.
 *
 * <p>Each client runs its operations in <em>lanes</em>, which become the processes of the history. The operations of a
 * lane do not overlap, and an indeterminate operation ends its lane.
 *
 * <p>As in porcupine, operations overlap if one returns at the time at which the other is called. The exception is a
 * client's own operations, which follow each other. If two clients used that exception at the same time, the event
 * numbers would also order one client's operation before the other's. The second client therefore gets another lane,
 * unless the order within sessions matters more than real time. Records without a client never use the exception.
 */
@Internal
public final class Timeline {
    /** The client of records that name none. They may come from any number of clients. */
    static final Object UNNAMED = new Object();

    /** An operation, and its place in the history once that is known. */
    static final class Call {
        private final Object client;
        private final @Nullable Object key;
        private final String function;
        private final @Nullable Object input;
        private final Outcome outcome;
        private final @Nullable Object output;

        /** The times as integers. If the history has fractional times, {@link #scale} sets them. */
        private long begin;

        private long end = Long.MAX_VALUE;

        /** The recorded times if they are fractional, and otherwise null. */
        private @Nullable BigDecimal fractionalBegin;

        private @Nullable BigDecimal fractionalEnd;
        private boolean hasEnd;

        Call(
                Object client,
                @Nullable Object key,
                String function,
                @Nullable Object input,
                Outcome outcome,
                @Nullable Object output) {
            this.client = client;
            this.key = key;
            this.function = function;
            this.input = input;
            this.outcome = outcome;
            this.output = output;
        }

        private Number exactBegin() {
            return fractionalBegin == null ? Long.valueOf(begin) : fractionalBegin;
        }

        private Number exactEnd() {
            return fractionalEnd == null ? Long.valueOf(end) : fractionalEnd;
        }
    }

    private static final class Lane {
        final long process;
        final Object name;

        /** The operation that was assigned last, or null. */
        @Nullable
        Call last;

        /** The operation that has been invoked and has not completed, or null. */
        @Nullable
        Running running;

        Lane(long process, Object name) {
            this.process = process;
            this.name = name;
        }
    }

    /** The usable lanes of one client, and the number of lanes that it has ever had. */
    private static final class Lanes {
        final List<Lane> usable = new ArrayList<>();
        int count;
    }

    private record Running(Call call, Lane lane, int number, int event) implements Comparable<Running> {
        @Override
        public int compareTo(Running other) {
            return call.end == other.call.end ? event - other.event : Long.compare(call.end, other.call.end);
        }
    }

    private final boolean keepsSessions;
    private final List<Call> calls = new ArrayList<>();
    private final Clients clients = new Clients();
    private final Map<Object, Lanes> lanes = new HashMap<>();
    private final PriorityQueue<Running> running = new PriorityQueue<>();
    private final List<Operation> operations = new ArrayList<>();
    private boolean hasFractions;
    private double latestCall;
    private int events;

    /** The lane that has called an operation at the time of its previous return, and that time. */
    private @Nullable Lane continued;

    private long continuedAt;

    Timeline(boolean keepsSessions) {
        this.keepsSessions = keepsSessions;
    }

    /** Numbers the events of a history with timestamps again, so that equal times do not order different clients. */
    public static History retimed(History history) {
        Timeline timeline = new Timeline(false);
        for (Operation each : history.operations()) {
            Call call = new Call(
                    each.clientId(), each.key(), each.function(), each.input(), each.outcome(), each.response());
            Moment completed = each.completed();
            timeline.add(call, each.invoked().nanos(), completed == null ? null : completed.nanos());
        }
        return timeline.history();
    }

    /** Adds an operation. {@code end} is null if it has not returned, and must not precede {@code begin}. */
    void add(Call call, Number begin, @Nullable Number end) {
        if (begin instanceof BigDecimal fraction) {
            call.fractionalBegin = fraction;
        } else {
            call.begin = begin.longValue();
        }
        if (end instanceof BigDecimal fraction) {
            call.fractionalEnd = fraction;
        } else if (end != null) {
            call.end = end.longValue();
        }
        call.hasEnd = end != null;
        hasFractions |= call.fractionalBegin != null || call.fractionalEnd != null;
        // Only calls determine the unit, because some programs give an unfinished operation a huge return time.
        latestCall = Math.max(latestCall, Math.abs(begin.doubleValue()));
        calls.add(call);
    }

    private void scale() {
        ToLongFunction<Number> integers = Timestamps.integers(
                calls.stream().flatMap(call -> Stream.of(call.exactBegin(), call.exactEnd())), latestCall);
        for (Call call : calls) {
            call.begin = integers.applyAsLong(call.exactBegin());
            call.end = call.hasEnd ? integers.applyAsLong(call.exactEnd()) : Long.MAX_VALUE;
        }
    }

    History history() {
        if (hasFractions) {
            scale();
        }
        calls.sort((one, other) ->
                one.begin == other.begin ? Long.compare(one.end, other.end) : Long.compare(one.begin, other.begin));
        List<Runnable> continuations = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            while (!running.isEmpty() && running.element().call.end < call.begin) {
                complete(running.remove());
            }
            Lane lane = lane(call);
            if (lane.running == null) {
                invoke(call, lane);
            } else {
                continuations.add(() -> invoke(call, lane));
            }
            if (!continuations.isEmpty() && (i + 1 == calls.size() || calls.get(i + 1).begin != call.begin)) {
                continuations.forEach(Runnable::run);
                continuations.clear();
            }
        }
        while (!running.isEmpty()) {
            complete(running.remove());
        }
        return new History(operations);
    }

    /** Assigns a call to its client's first lane that is free. */
    private Lane lane(Call call) {
        Lanes own = lanes.computeIfAbsent(call.client, any -> new Lanes());
        Lane free = null;
        for (int i = 0; i < own.usable.size() && free == null; i++) {
            free = canRun(own.usable.get(i), call) ? own.usable.get(i) : null;
        }
        if (free == null) {
            own.count++;
            Object first = call.client == UNNAMED ? "client" : call.client;
            String client = first instanceof String text ? text : EdnWriter.excerpt(first);
            // The list distinguishes a further lane from a client that has the same name.
            free = own.count == 1
                    ? new Lane(clients.number(call.client), first)
                    : new Lane(clients.number(List.of(call.client, own.count)), client + "/" + own.count);
            own.usable.add(free);
        }
        free.last = call;
        if (call.outcome == Outcome.UNKNOWN) {
            own.usable.remove(free);
        }
        return free;
    }

    private boolean canRun(Lane lane, Call call) {
        if (lane.last == null || lane.last.end < call.begin) {
            return true;
        }
        boolean isTaken = continued != null && continued != lane && continuedAt == call.begin;
        if (lane.last.end > call.begin || call.client == UNNAMED || (isTaken && !keepsSessions)) {
            return false;
        }
        continued = lane;
        continuedAt = call.begin;
        return true;
    }

    private void invoke(Call call, Lane lane) {
        if (lane.running != null) {
            running.remove(lane.running);
            complete(lane.running);
        }
        Running invoked = new Running(call, lane, operations.size(), events++);
        if (call.hasEnd) {
            operations.add(null);
            lane.running = invoked;
            running.add(invoked);
        } else {
            operations.add(operation(invoked, null));
        }
    }

    private void complete(Running invoked) {
        operations.set(invoked.number, operation(invoked, new Moment(events++, invoked.call.end)));
        invoked.lane.running = null;
    }

    private static Operation operation(Running invoked, @Nullable Moment completed) {
        Call call = invoked.call;
        Lane lane = invoked.lane;
        Moment called = new Moment(invoked.event, call.begin);
        Operation operation = new Operation(
                lane.process, call.key, call.function, call.input, call.outcome, call.output, called, completed);
        return lane.name instanceof Long ? operation : operation.named(lane.name);
    }
}
