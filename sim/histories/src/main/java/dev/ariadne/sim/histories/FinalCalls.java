package dev.ariadne.sim.histories;

import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the operations that must succeed after the faults. Each client reads each key. The other functions run last, and only once, because a write
 * would hide the loss of an earlier one.
 */
final class FinalCalls {
    /** Generated calls that no client runs during the faults, by function. */
    private final Map<String, List<Call>> spare = new LinkedHashMap<>();

    private final Set<@Nullable Object> keys = new LinkedHashSet<>();

    /** A call that reads the object of its key, or null if the generator has none. */
    final @Nullable Call read;

    private int readers;

    FinalCalls(Model<?> model, List<Call> samples) {
        samples.forEach(call ->
                spare.computeIfAbsent(call.function(), any -> new ArrayList<>()).add(call));
        read = samples.stream()
                .filter(call -> call.isRead() || (call.input() == null && isReadOnly(model, call)))
                .findFirst()
                .orElse(null);
    }

    private static boolean isReadOnly(Model<?> model, Call call) {
        Moment start = new Moment(0, 0);
        return model.readOnly(new Operation(0, call.key(), call.function(), null, Outcome.UNKNOWN, null, start, null));
    }

    void addReader() {
        readers++;
    }

    void addKeyOf(Call call) {
        keys.add(call.key());
    }

    List<Call> reads() {
        Call template = read;
        if (template == null) {
            return List.of();
        }
        return keys.isEmpty()
                ? List.of(template)
                : keys.stream().map(template::withKey).toList();
    }

    /** Returns the calls of a client that has finished its reads. Only the last such client gets any. */
    List<Call> afterReads() {
        return --readers > 0
                ? List.of()
                : spare.values().stream()
                        .map(calls -> calls.get(0))
                        .filter(call -> !isFinalRead(call))
                        .toList();
    }

    /** Returns the call that replaces a failed one. A write gets another value, because the first may still take effect. */
    Call insteadOf(Call failed) {
        List<Call> others = spare.get(failed.function());
        if (others == null || isFinalRead(failed)) {
            return failed;
        }
        Collections.rotate(others, -1);
        return others.get(0);
    }

    private boolean isFinalRead(Call call) {
        return read != null && call.function().equals(read.function());
    }
}
