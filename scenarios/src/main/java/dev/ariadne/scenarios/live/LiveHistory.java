package dev.ariadne.scenarios.live;

import com.google.common.base.Verify;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.OnlineChecker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records the history of a real cluster's clients and checks it incrementally. Clients move on to a new key before the
 * current key's history becomes too long to check. When the retention limit is exceeded, the oldest keys are discarded
 * first. Thread-safe.
 */
final class LiveHistory {
    private static final int OPERATIONS_PER_KEY = 120;
    private static final long STEPS_MAX = 5_000_000;

    /**
     * The totals so far.
     *
     * @param done the number of successful operations
     * @param updates the number of successful operations that may have changed a value
     * @param refused the number of operations that certainly had no effect
     * @param unknown the number of indeterminate operations
     * @param answer the checker's verdict on all operations so far
     * @param undecided the number of keys whose check exceeded the step limit
     */
    record Tally(long done, long updates, long refused, long unknown, Answer answer, long undecided) {
        String text() {
            return String.format(
                    Locale.ROOT,
                    "%,d operations (%,d succeeded, %,d failed, %,d indeterminate)",
                    done + refused + unknown,
                    done,
                    refused,
                    unknown);
        }
    }

    /** One key with its operations, in invocation order, and its checker. */
    private static final class Key {
        final String name;
        final List<Operation> operations = new ArrayList<>();
        final OnlineChecker checker = new OnlineChecker(Models.keyValue(), STEPS_MAX);
        int open;

        Key(String name) {
            this.name = name;
        }
    }

    /** An operation in flight, with its index among the key's operations and the time of its invocation. */
    record Begun(Key key, int place, long nanos) {}

    private final int slots;
    private final int keptMax;
    private final Map<String, Key> keys = new LinkedHashMap<>();

    /** The current key of each slot. */
    private final Key[] current;

    private int events;

    /** Numbers the keys. A resumed cluster still has the keys of earlier runs, whose values this history could not explain. */
    private long generations = new SplittableRandom().nextLong(1_000_000) * 1_000_000;

    private int kept;
    private long done;
    private long updates;
    private long refused;
    private long unknown;
    private long undecided;
    private Answer answer = Answer.LINEARIZABLE;

    /**
     * Creates an empty history.
     *
     * @param slots the number of keys in use at a time
     * @param keptMax the maximum number of operations to retain, apart from those on the keys in use
     */
    LiveHistory(int slots, int keptMax) {
        this.slots = slots;
        this.keptMax = keptMax;
        current = new Key[slots];
        for (int slot = 0; slot < slots; slot++) {
            renew(slot);
        }
    }

    private Key renew(int slot) {
        Key key = new Key("k" + slot + "." + generations++);
        keys.put(key.name, key);
        current[slot] = key;
        return key;
    }

    /** Returns whether a slot may use a key with this name, now or later. */
    static boolean mayUse(String key) {
        return key.matches("k\\d+\\.\\d+");
    }

    /** Returns the current key of a slot. Slots are numbered from 0. */
    synchronized String key(int slot) {
        Key key = current[slot % slots];
        return (key.operations.size() < OPERATIONS_PER_KEY ? key : renew(slot % slots)).name;
    }

    /** Returns all retained keys. */
    synchronized List<String> keys() {
        return List.copyOf(keys.keySet());
    }

    /** Records the invocation of an operation. */
    synchronized Begun begin(long process, String name, String function, @Nullable Object input) {
        Key key = keys.get(name);
        Verify.verify(key != null, "key %s was already discarded", name);
        long now = System.nanoTime();
        Operation operation =
                new Operation(process, name, function, input, Outcome.UNKNOWN, null, new Moment(events++, now), null);
        key.operations.add(operation);
        key.open++;
        kept++;
        key.checker.invoke(operation);
        return new Begun(key, key.operations.size() - 1, now);
    }

    /** Records the outcome of an operation, and checks it. */
    synchronized void end(Begun begun, Outcome outcome, @Nullable Object output) {
        Key key = begun.key;
        Operation open = key.operations.get(begun.place);
        Operation ended = new Operation(
                open.process(),
                open.key(),
                open.function(),
                open.input(),
                outcome,
                output,
                open.invoked(),
                new Moment(events++, System.nanoTime()));
        key.operations.set(begun.place, ended);
        key.open--;
        switch (outcome) {
            case OK -> {
                done++;
                updates += open.function().equals("get") ? 0 : 1;
            }
            case FAIL -> refused++;
            case UNKNOWN -> unknown++;
        }
        check(key, ended);
        forget();
    }

    private void check(Key key, Operation ended) {
        Answer before = key.checker.answer();
        Answer after = key.checker.complete(ended);
        if (after == Answer.UNKNOWN && before != after) {
            undecided++;
        }
        if (after == Answer.NOT_LINEARIZABLE) {
            answer = after;
        }
    }

    /** Adds the finished operations of a new key, which another check has found not to be linearizable. */
    synchronized void addViolation(History violation) {
        for (Operation operation : violation.operations()) {
            String name = String.valueOf(operation.key());
            keys.computeIfAbsent(name, Key::new);
            end(
                    begin(operation.process(), name, operation.function(), operation.input()),
                    operation.outcome(),
                    operation.output());
        }
    }

    /** Discards the oldest keys above the retention limit. Once a violation is found, nothing is discarded. */
    private void forget() {
        Iterator<Key> oldest = keys.values().iterator();
        while (kept > keptMax && answer == Answer.LINEARIZABLE && oldest.hasNext()) {
            Key key = oldest.next();
            if (key.open == 0 && !List.of(current).contains(key)) {
                kept -= key.operations.size();
                oldest.remove();
            }
        }
    }

    synchronized Tally tally() {
        return new Tally(done, updates, refused, unknown, answer, undecided);
    }

    /** Returns all retained operations in invocation order. */
    synchronized History history() {
        return new History(keys.values().stream()
                .flatMap(key -> key.operations.stream())
                .sorted(Comparator.comparingInt(operation -> operation.invoked().event()))
                .toList());
    }

    /**
     * Returns {@link #history} together with a history of other keys and processes, interleaved by time.
     *
     * @param originNanos the value of {@link System#nanoTime} at which the times of the other history are 0
     */
    History historyWith(History other, long originNanos) {
        List<Operation> all;
        int firstUnused;
        synchronized (this) {
            all = new ArrayList<>(history().operations());
            firstUnused = events;
        }
        for (Operation operation : other.operations()) {
            all.add(moved(operation, moment -> new Moment(firstUnused + moment.event(), moment.nanos() + originNanos)));
        }
        List<Moment> moments = all.stream()
                .flatMap(operation -> Stream.of(operation.invoked(), operation.completed()))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingLong(Moment::nanos).thenComparingInt(Moment::event))
                .toList();
        Map<Moment, Moment> renumbered = new HashMap<>();
        moments.forEach(moment -> renumbered.put(moment, new Moment(renumbered.size(), moment.nanos())));
        return new History(all.stream()
                .map(operation -> moved(operation, moment -> Objects.requireNonNull(renumbered.get(moment))))
                .sorted(Comparator.comparingInt(operation -> operation.invoked().event()))
                .toList());
    }

    private static Operation moved(Operation operation, UnaryOperator<Moment> move) {
        Moment completed = operation.completed();
        return new Operation(
                operation.process(),
                operation.key(),
                operation.function(),
                operation.input(),
                operation.outcome(),
                operation.output(),
                move.apply(operation.invoked()),
                completed == null ? null : move.apply(completed));
    }
}
