package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the steps of one transaction in {@link Recorder#transaction}.
 *
 * <pre>{@code
 * history.transaction(client, transaction -> {
 *     transaction.read("x", () -> database.list("x"));
 *     transaction.append("y", element, () -> database.append("y", element));
 *     database.commit();
 * });
 * }</pre>
 *
 * <p>A history uses either {@link #append} on lists or {@link #write} on registers, not both. Each element or value must be unique
 * for its key, including across retries. Prefer lists, because each read reveals the order of all earlier appends.
 *
 * <p>A write is recorded before its lambda runs, because it may take effect even if the lambda throws. If the database takes a whole
 * transaction in one request, record the writes with empty lambdas before sending it. An instance is not thread-safe.
 */
public final class Transaction {
    static final String FUNCTION = "txn";

    private final List<List<?>> steps = new ArrayList<>();

    /**
     * The steps while the outcome is unknown. As in Jepsen, their reads have no results. Otherwise the checker would hold a transaction that
     * may have aborted to the rules for committed ones, and would take a read of its own write as proof of its commit.
     */
    private final List<List<?>> provisional = new ArrayList<>();

    private final Consumer<List<?>> listener;
    private boolean aborted;

    /**
     * Creates a transaction. After each new step, the listener receives all steps so far, so that they are in the
     * history even if the thread is killed.
     */
    Transaction(Consumer<List<?>> listener) {
        this.listener = listener;
    }

    /** Runs and records a read, and returns its result: a register's value, a list's elements, or null if the key is absent. */
    public <T extends @Nullable Object> T read(Object key, Callable<T> read) throws Exception {
        T value = read.call();
        add("r", key, value);
        return value;
    }

    /** Records and runs a write to a register. */
    public void write(Object key, Object value, Recorder.Action write) throws Exception {
        add("w", key, value);
        write.run();
    }

    /** Records and runs an append to a list. */
    public void append(Object key, Object element, Recorder.Action append) throws Exception {
        add("append", key, element);
        append.run();
    }

    /** Records that the transaction was rolled back, or that the database rejected its commit. */
    public void markAborted() {
        aborted = true;
    }

    boolean isAborted() {
        return aborted;
    }

    private void add(String function, Object key, @Nullable Object value) {
        steps.add(step(function, key, value));
        provisional.add(step(function, key, function.equals("r") ? null : value));
        listener.accept(List.copyOf(provisional));
    }

    private static List<?> step(String function, Object key, @Nullable Object value) {
        return Collections.unmodifiableList(
                Arrays.asList(new Keyword(function), RecordedValues.copyOf(key), RecordedValues.copyOf(value)));
    }

    /** Returns all steps with their results, for a transaction whose outcome is known. */
    List<List<?>> steps() {
        return List.copyOf(steps);
    }
}
