package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks every configuration that a valid order of the operations so far can reach, event by event. This is Lowe's
 * just-in-time search (2016, §5), extended with optional operations. A configuration is a state and the set of open
 * operations that have been linearized ("taken").
 *
 * <p><em>Needed</em> operations take effect between their invocation and their completion. Optional operations either
 * take effect in that interval or have no effect. No operation is linearized until a completion forces it. That loses
 * no orders, because an operation between two completions can just as well take effect immediately before the second.
 * An optional operation that completes without being taken is dropped. Before that, the search tries every order that
 * ends with that operation.
 *
 * <p>A configuration is discarded if another one dominates it. The dominating configuration has the same state and has
 * taken the same needed operations, but it has taken fewer optional operations. A needed read-only operation is taken
 * as soon as the model allows it.
 */
final class Frontier<S> {
    /**
     * A state, and the slots of the open operations that have been taken.
     *
     * @param taken one bit per slot; immutable once the configuration is shared
     */
    @SuppressWarnings("ArrayRecordComponent") // configurations are never compared with equals
    record Configuration<S>(S state, long[] taken) {
        boolean has(int slot) {
            return slot / Long.SIZE < taken.length && (taken[slot / Long.SIZE] & 1L << slot) != 0;
        }
    }

    /** The number of set comparisons that cost about as much as one model step. */
    private static final int COMPARISONS_PER_STEP = 8;

    private final Model<S> model;
    private final long stepBudget;

    /** The open operation in each slot, or null. A slot is reused after its operation completes. */
    private final List<@Nullable Operation> open = new ArrayList<>();

    /**
     * For each slot, the slot of an equal indeterminate operation that was invoked earlier and must be taken first, or
     * -1 if there is none.
     */
    private final List<Integer> elder = new ArrayList<>();

    /**
     * For each distinct request, the slot of the latest indeterminate operation. Such operations never complete, so
     * they keep their slots.
     */
    private final Map<List<@Nullable Object>, Integer> youngest = new LinkedHashMap<>();

    private final BitSet needed = new BitSet();
    private final BitSet readOnly = new BitSet();

    /**
     * For each state, the sets of slots whose operations have been linearized. No set dominates another. The map is
     * replaced, but never modified.
     */
    private Map<S, List<long[]>> configurations = new LinkedHashMap<>();

    private long steps;

    Frontier(Model<S> model, long stepBudget) {
        this.model = model;
        this.stepBudget = stepBudget;
        configurations.put(model.initial(), new ArrayList<>(List.of(new long[1])));
    }

    /** Returns a copy that continues from the current configurations with its own step budget. */
    Frontier<S> fork(long ownStepBudget) {
        Frontier<S> fork = new Frontier<>(model, ownStepBudget);
        fork.open.addAll(open);
        fork.elder.addAll(elder);
        fork.youngest.putAll(youngest);
        fork.needed.or(needed);
        fork.readOnly.or(readOnly);
        fork.configurations = configurations;
        return fork;
    }

    /** Makes the open operation in a slot optional. */
    void relax(int slot) {
        needed.clear(slot);
    }

    /** Returns the steps used so far, counting model steps, invocations and completions. */
    long steps() {
        return steps;
    }

    /** Returns whether the budget ran out, in which case the set of configurations is incomplete. */
    boolean gaveUp() {
        return steps > stepBudget;
    }

    /** Returns whether the operations that must take effect have no valid order. */
    boolean isEmpty() {
        return configurations.isEmpty();
    }

    List<Configuration<S>> configurations() {
        List<Configuration<S>> list = new ArrayList<>();
        configurations.forEach((state, sets) -> sets.forEach(taken -> list.add(new Configuration<>(state, taken))));
        return list;
    }

    /** Returns the open operation in a slot, or null if the slot is free. */
    @Nullable
    Operation open(int slot) {
        return open.get(slot);
    }

    /** Returns the number of slots, including free ones. */
    int slots() {
        return open.size();
    }

    /** Invokes an operation and returns its slot. */
    int invoke(Operation operation, boolean isNeeded) {
        int slot = open.indexOf(null);
        if (slot < 0) {
            slot = open.size();
            open.add(null);
            elder.add(-1);
        }
        steps++;
        elder.set(slot, isNeeded || operation.ok() ? -1 : succeedTwin(operation, slot));
        open.set(slot, operation);
        needed.set(slot, isNeeded);
        readOnly.set(slot, isNeeded && model.readOnly(operation));
        if (readOnly.get(slot)) {
            Map<S, List<long[]>> settled = new LinkedHashMap<>();
            for (Configuration<S> each : configurations()) {
                add(settled, settle(each));
            }
            configurations = settled;
        }
        return slot;
    }

    /**
     * Registers {@code slot} as the latest indeterminate operation with this request. Returns the previous one's slot,
     * or -1.
     */
    private int succeedTwin(Operation operation, int slot) {
        Integer twin = youngest.put(Arrays.asList(operation.key(), operation.function(), operation.input()), slot);
        return twin == null ? -1 : twin;
    }

    /** Completes the operation in {@code slot}. The result is meaningless once the budget has run out. */
    void complete(int slot) {
        steps++;
        Map<S, List<long[]>> after = new LinkedHashMap<>();
        Deque<Configuration<S>> work = new ArrayDeque<>();
        for (Configuration<S> each : configurations()) {
            if (each.has(slot)) {
                add(after, without(each, slot));
                continue;
            }
            work.add(each);
            if (!needed.get(slot)) {
                add(after, each);
            }
        }
        Map<S, List<long[]>> seen = new LinkedHashMap<>();
        while (!work.isEmpty() && !gaveUp()) {
            for (Configuration<S> next : successors(work.removeFirst())) {
                if (next.has(slot)) {
                    add(after, without(next, slot));
                } else if (add(seen, next)) {
                    work.add(next);
                }
            }
        }
        configurations = after;
        open.set(slot, null);
    }

    /** Returns the configurations that result from linearizing one more open operation. */
    private List<Configuration<S>> successors(Configuration<S> from) {
        List<Configuration<S>> successors = new ArrayList<>();
        steps += open.size() / COMPARISONS_PER_STEP;
        for (int slot = 0; slot < open.size(); slot++) {
            if (open.get(slot) == null || from.has(slot) || readOnly.get(slot)) {
                continue; // a read-only operation was already linearized when it became possible
            }
            int first = elder.get(slot);
            if (first < 0 || from.has(first)) {
                Configuration<S> next = take(from, slot);
                if (next != null) {
                    successors.add(next);
                }
            }
        }
        return successors;
    }

    /**
     * Returns {@code from} with one more operation linearized. Returns null if the model rejects the operation, or if
     * it is optional and has no effect.
     */
    @Nullable
    Configuration<S> take(Configuration<S> from, int slot) {
        Operation operation = Objects.requireNonNull(open.get(slot));
        steps++;
        S next = model.step(from.state, operation);
        if (next == null || (!needed.get(slot) && next.equals(from.state))) {
            return null;
        }
        long[] taken = Arrays.copyOf(from.taken, Math.max(from.taken.length, slot / Long.SIZE + 1));
        taken[slot / Long.SIZE] |= 1L << slot;
        return settle(new Configuration<>(next, taken));
    }

    /** Linearizes every required read-only operation that the model allows. */
    private Configuration<S> settle(Configuration<S> from) {
        long[] taken = Arrays.copyOf(from.taken, open.size() / Long.SIZE + 1);
        Configuration<S> settled = new Configuration<>(from.state, taken);
        for (int slot = readOnly.nextSetBit(0); slot >= 0; slot = readOnly.nextSetBit(slot + 1)) {
            Operation operation = open.get(slot);
            if (operation != null && !settled.has(slot)) {
                steps++;
                if (model.step(from.state, operation) != null) {
                    taken[slot / Long.SIZE] |= 1L << slot;
                }
            }
        }
        return settled;
    }

    /**
     * Returns up to {@code max} states that the object can be in now, allowing for any of the open operations to have
     * taken effect.
     */
    List<S> states(int max) {
        Map<S, List<long[]>> seen = new LinkedHashMap<>();
        Deque<Configuration<S>> work = new ArrayDeque<>();
        for (Configuration<S> each : configurations()) {
            add(seen, each);
            work.add(each);
        }
        while (!work.isEmpty() && seen.size() <= max && !gaveUp()) {
            for (Configuration<S> next : successors(work.removeFirst())) {
                if (add(seen, next)) {
                    work.add(next);
                }
            }
        }
        return List.copyOf(new ArrayList<>(seen.keySet()).subList(0, Math.min(max, seen.size())));
    }

    private Configuration<S> without(Configuration<S> from, int slot) {
        long[] taken = from.taken.clone();
        taken[slot / Long.SIZE] &= ~(1L << slot); // the word exists, because from.has(slot)
        return new Configuration<>(from.state, taken);
    }

    /**
     * Adds a configuration unless it is dominated, and removes the ones that it dominates. Returns whether it was
     * added.
     */
    private boolean add(Map<S, List<long[]>> into, Configuration<S> added) {
        List<long[]> same = into.computeIfAbsent(added.state, unused -> new ArrayList<>());
        steps += same.size() / COMPARISONS_PER_STEP;
        for (long[] taken : same) {
            if (canDoAsMuch(taken, added.taken)) {
                return false;
            }
        }
        same.removeIf(taken -> canDoAsMuch(added.taken, taken));
        same.add(added.taken);
        return true;
    }

    private boolean canDoAsMuch(long[] one, long[] other) {
        for (int slot = 0; slot < open.size(); slot += Long.SIZE) {
            int word = slot / Long.SIZE;
            long ones = word < one.length ? one[word] : 0;
            long others = word < other.length ? other[word] : 0;
            long differing = ones ^ others;
            while (differing != 0) {
                int bit = slot + Long.numberOfTrailingZeros(differing);
                boolean more = (ones & 1L << bit) != 0;
                boolean better = readOnly.get(bit) ? more : !needed.get(bit) && !more;
                if (!better) {
                    return false;
                }
                differing &= differing - 1;
            }
        }
        return true;
    }
}
