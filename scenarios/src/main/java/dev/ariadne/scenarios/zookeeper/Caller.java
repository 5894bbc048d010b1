package dev.ariadne.scenarios.zookeeper;

import dev.ariadne.scenarios.zookeeper.Ledger.Seen;
import dev.ariadne.scenarios.zookeeper.PlannedCall.Kind;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses one client's next call and records the responses. The client program itself knows nothing about plans.
 *
 * <p>The history models each call as a key-value operation. A create is a compare-and-set from null, and a conditional
 * set is a compare-and-set from the value that had the expected version. Versions restart when a znode is recreated, so
 * a conditional set may replace a different value than the client expects. If that has or may have happened, the call
 * is recorded as a plain write.
 */
final class Caller implements UnaryOperator<List<Object>> {
    private static final long NAP_MILLIS = 100;

    /** A call of the plan and when it is due. */
    record Due(long at, PlannedCall call) {}

    private final int client;
    private final Deque<Due> due;
    private final Ledger ledger;
    private final LongSupplier now;
    private final Consumer<String> complaints;

    /** The state of each znode that this client last saw. */
    private final Map<String, Seen> seen = new TreeMap<>();

    /** The session in which the client saw those states. Another session may see older states. */
    private long session;

    private @Nullable PlannedCall current;

    /** The call's number in the history. A {@code LOOK} is not in the history, because its response may be stale. */
    private int id;

    /** The state of the znode that the client had last seen at the time of the call, or null. */
    private @Nullable Seen expected;

    /** The highest zxid that any client had seen when the call was made. */
    private long floor;

    /** Whether the final reads, which must eventually succeed, have been requested. */
    private boolean probing;

    private long done;
    private long unknown;

    Caller(int client, List<Due> due, Ledger ledger, LongSupplier now, Consumer<String> complaints) {
        this.client = client;
        this.due = new ArrayDeque<>(due);
        this.ledger = ledger;
        this.now = now;
        this.complaints = complaints;
    }

    /** Makes the client read the given znodes after its planned calls, and retry each read until it gets a response. */
    void probe(List<String> nodes) {
        nodes.forEach(node -> due.add(new Due(0, new PlannedCall(client, Kind.READ, node, null))));
        probing = true;
    }

    boolean isIdle() {
        return current == null && due.isEmpty();
    }

    long done() {
        return done;
    }

    long unknown() {
        return unknown;
    }

    /**
     * Takes the response to the previous call, and returns the next call. A newly started client passes an empty
     * response.
     */
    @Override
    public List<Object> apply(List<Object> answer) {
        PlannedCall last = current;
        current = null;
        if (last != null) {
            take(last, answer);
        }
        return next();
    }

    private List<Object> next() {
        Due first = due.peek();
        if (first == null) {
            return List.of("sleep", NAP_MILLIS);
        }
        long wait = (first.at() - now.getAsLong()) / 1_000_000;
        if (wait > 0) {
            return List.of("sleep", wait);
        }
        due.remove();
        current = first.call();
        floor = ledger.newest();
        expected = seen.get(first.call().node());
        return begin(first.call());
    }

    private List<Object> begin(PlannedCall call) {
        String path = "/" + call.node();
        String value = call.value() == null ? "" : call.value();
        switch (call.kind()) {
            case CREATE -> begin(call, "cas", Arrays.asList(null, value));
            case SET, CAS -> begin(call, "put", value);
            case DELETE -> begin(call, "delete", null);
            case READ -> begin(call, "get", null);
            case LOOK -> {}
        }
        return switch (call.kind()) {
            case CREATE -> List.of("create", path, value);
            case SET -> List.of("set", path, value, -1L);
            case CAS -> List.of("set", path, value, expected == null ? -1L : expected.version());
            case DELETE -> List.of("delete", path);
            case READ -> List.of("read", path);
            case LOOK -> List.of("look", path);
        };
    }

    private void begin(PlannedCall call, String function, @Nullable Object input) {
        id = ledger.begin(client, call.node(), function, input, now.getAsLong());
    }

    private void take(PlannedCall call, List<Object> answer) {
        String code = answer.isEmpty() ? "" : (String) answer.get(0);
        if (!answer.isEmpty() && session != (Long) answer.get(1)) {
            session = (Long) answer.get(1);
            seen.clear();
        }
        switch (code) {
            case "OK" -> succeeded(call, answer);
            case "NONODE" -> missed(call);
            case "NODEEXISTS" -> end(call, "cas", Arrays.asList(null, call.value()), false);
            case "BADVERSION" -> end(call, "cas", swap(call), false);
            default -> {
                unknown++;
                if (probing && call.kind() == Kind.READ) {
                    due.addFirst(new Due(now.getAsLong() + NAP_MILLIS * 1_000_000, call));
                }
            }
        }
    }

    private void succeeded(PlannedCall call, List<Object> answer) {
        if (call.kind() == Kind.DELETE) {
            seen.remove(call.node());
            end(call, "delete", null, true);
            return;
        }
        Seen shown = Seen.of(answer);
        check(call, shown);
        seen.put(call.node(), shown);
        ledger.saw(call.node(), shown);
        switch (call.kind()) {
            case CREATE -> end(call, "cas", Arrays.asList(null, call.value()), true);
            case CAS -> {
                boolean isSame = expected != null && expected.created() == shown.created();
                end(call, isSame ? "cas" : "put", isSame ? swap(call) : call.value(), isSame ? true : null);
            }
            case READ -> end(call, "get", null, shown.value());
            default -> end(call, "put", call.value(), null);
        }
    }

    /**
     * Checks the order of zxids. A write must get a higher zxid than any that a client had seen before the call. A read
     * must not show a state older than one that this session has already seen.
     */
    private void check(PlannedCall call, Seen shown) {
        Seen before = seen.get(call.node());
        if (call.value() != null && shown.changed() <= floor) {
            complaints.accept("%s is transaction %x, but %x had been seen before it was asked for"
                    .formatted(call.toText(), shown.changed(), floor));
        } else if (before != null && shown.changed() < before.changed()) {
            complaints.accept("%s shows transaction %x, after %x on the same session"
                    .formatted(call.toText(), shown.changed(), before.changed()));
        }
    }

    /** Returns the expected and the new value of a conditional set. */
    private List<@Nullable Object> swap(PlannedCall call) {
        return Arrays.asList(expected == null ? null : expected.value(), call.value());
    }

    /** Handles the response that the znode does not exist, for any kind of call. */
    private void missed(PlannedCall call) {
        seen.remove(call.node());
        if (call.kind() == Kind.DELETE) {
            end(call, "delete", null, false);
        } else {
            end(call, "get", null, null);
        }
    }

    private void end(PlannedCall call, String function, @Nullable Object input, @Nullable Object output) {
        done++;
        if (call.kind() != Kind.LOOK) {
            ledger.end(id, function, input, output, now.getAsLong());
        }
    }
}
