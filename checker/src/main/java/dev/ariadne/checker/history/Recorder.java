package dev.ariadne.checker.history;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Throwables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Records the operations of a test's clients, so that the test can check the history afterwards.
 *
 * <pre>{@code
 * Recorder history = new Recorder();
 * history.write(client, "a", () -> store.put("x", "a"));
 * history.read(client, () -> store.get("x"));
 * Linearizability.assertHolds(Models.register(), history);
 * }</pre>
 *
 * <p>Each method records an invocation, runs the lambda on the calling thread, and records the outcome:
 *
 * <ul>
 *   <li>If the lambda returns, the operation succeeded.
 *   <li>If it throws an exception, the operation is indeterminate: it may take effect at any later time, or never. The method
 *       returns normally, so the client can continue. See {@link #treatAsFailed} for exceptions that rule out an effect.
 *   <li>An {@link Error} propagates, and the operation stays indeterminate. An {@link AssertionError} also propagates if it is the
 *       cause of an exception.
 * </ul>
 *
 * <p>A client is identified by an integer or a string. Values are compared with {@code equals}, and are copied as {@link
 * RecordedValues#copyOf} describes. All methods are thread-safe, and the order of the calls is the order of the events.
 */
public final class Recorder {
    /**
     * A request whose response has no value. A normal return means that the request was acknowledged. In all other
     * cases, the action must throw.
     */
    @FunctionalInterface
    public interface Action {
        void run() throws Exception;
    }

    /** The code of one transaction, including its commit. */
    @FunctionalInterface
    public interface TransactionBody {
        void run(Transaction transaction) throws Exception;
    }

    /**
     * The result of a recorded operation.
     *
     * @param outcome whether the operation succeeded, failed or is indeterminate
     * @param value the value that the lambda returned; null unless the operation succeeded
     * @param exception the exception that the lambda threw, or null
     */
    public record Result<T extends @Nullable Object>(
            Outcome outcome, @Nullable T value, @Nullable Exception exception) {
        /** Returns whether the operation succeeded. */
        public boolean ok() {
            return outcome == Outcome.OK;
        }
    }

    // No user code runs while this object's monitor is held, so a simulated thread is never suspended inside it.

    /** The operations, indexed by id. An operation's outcome is {@code UNKNOWN} until it completes. */
    private final List<Operation> operations = new ArrayList<>();

    private final ClientProcesses processes = new ClientProcesses();
    private final LongSupplier clock;
    private volatile Predicate<Exception> isDefiniteFailure = exception -> false;
    private @Nullable Exception firstException;
    private int events;

    /** Creates a recorder that reads no clock. */
    public Recorder() {
        this(() -> Moment.NO_TIME);
    }

    /** Creates a recorder that stamps events with a time in nanoseconds. Times appear in reports and never affect a verdict. */
    public Recorder(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /**
     * Treats an operation as failed if it throws this type of exception. A failed operation has had no effect and never
     * will. Returns this recorder.
     */
    public Recorder treatAsFailed(Class<? extends Exception> type) {
        return treatAsFailedIf(type::isInstance);
    }

    /** Like {@link #treatAsFailed}, for the exceptions that match a condition. */
    public synchronized Recorder treatAsFailedIf(Predicate<? super Exception> condition) {
        isDefiniteFailure = isDefiniteFailure.or(condition);
        return this;
    }

    /** Returns the outcome of an operation that has ended with this exception. */
    @Internal
    public Outcome outcomeOf(Exception exception) {
        return isDefiniteFailure.test(exception) ? Outcome.FAIL : Outcome.UNKNOWN;
    }

    /** Records a read of a register. The lambda returns the value, or null if the register is empty. */
    public <T extends @Nullable Object> Result<T> read(Object client, Callable<T> read) {
        return read(client, null, read);
    }

    /** Records a read of the register with the given key. */
    public <T extends @Nullable Object> Result<T> read(Object client, @Nullable Object key, Callable<T> read) {
        return call(client, key, "read", null, read);
    }

    /** Records a write to a register. A null value empties the register. Any value that the lambda returns is ignored. */
    public Result<@Nullable Void> write(Object client, @Nullable Object value, Action write) {
        return write(client, null, value, write);
    }

    /** Records a write to the register with the given key. */
    public Result<@Nullable Void> write(Object client, @Nullable Object key, @Nullable Object value, Action write) {
        return run(client, key, "write", value, write);
    }

    /** Records a compare-and-set. The lambda returns true if it set the value, and false if the register did not hold {@code expected}. */
    public Result<Boolean> compareAndSet(
            Object client, @Nullable Object expected, @Nullable Object value, Callable<Boolean> compareAndSet) {
        return compareAndSet(client, null, expected, value, compareAndSet);
    }

    /** Records a compare-and-set on the register with the given key. */
    public Result<Boolean> compareAndSet(
            Object client,
            @Nullable Object key,
            @Nullable Object expected,
            @Nullable Object value,
            Callable<Boolean> compareAndSet) {
        Callable<Boolean> checked = () -> Objects.requireNonNull(compareAndSet.call(), "compare-and-set returned null");
        return call(client, key, "cas", Arrays.asList(expected, value), checked);
    }

    /** Records an operation of any model, such as {@code "dequeue"}. The lambda returns the operation's output. */
    public <T extends @Nullable Object> Result<T> call(
            Object client, String function, @Nullable Object input, Callable<T> call) {
        return call(client, null, function, input, call);
    }

    /** Records an operation of any model on the object with the given key. */
    public <T extends @Nullable Object> Result<T> call(
            Object client, @Nullable Object key, String function, @Nullable Object input, Callable<T> call) {
        Objects.requireNonNull(call, "call");
        int id = begin(client, key, function, input);
        Result<T> result = attempt(call);
        finish(id, result, RecordedValues.copyOf(result.value()));
        return result;
    }

    /** Records an operation that has no output, such as {@code "enqueue"}. It works with any model. */
    public Result<@Nullable Void> run(Object client, String function, @Nullable Object input, Action action) {
        return run(client, null, function, input, action);
    }

    /** Records an operation without an output on the object with the given key. */
    public Result<@Nullable Void> run(
            Object client, @Nullable Object key, String function, @Nullable Object input, Action action) {
        return this.<@Nullable Void>call(client, key, function, input, withoutOutput(action));
    }

    /** Records a transaction. It counts as committed if the body returns without calling {@link Transaction#markAborted}. */
    public Result<@Nullable Void> transaction(Object client, TransactionBody body) {
        Objects.requireNonNull(body, "body");
        int id = begin(client, null, Transaction.FUNCTION, List.of());
        Transaction transaction = new Transaction(steps -> setInput(id, steps));
        Result<@Nullable Void> result = this.<@Nullable Void>attempt(withoutOutput(() -> body.run(transaction)));
        if (transaction.isAborted()) {
            result = new Result<>(Outcome.FAIL, null, result.exception());
        }
        if (result.outcome() != Outcome.UNKNOWN) {
            setInput(id, transaction.steps());
        }
        finish(id, result, result.ok() ? operation(id).input() : null);
        return result;
    }

    private static Callable<@Nullable Void> withoutOutput(Action action) {
        Objects.requireNonNull(action, "action");
        return () -> {
            action.run();
            return null;
        };
    }

    private int begin(Object client, @Nullable Object key, String function, @Nullable Object input) {
        Object name = ClientProcesses.id(client);
        Object recordedKey = RecordedValues.widen(RecordedValues.copyOf(key));
        Object recordedInput = RecordedValues.copyOf(input);
        long nanos = clock.getAsLong();
        synchronized (this) {
            int id = invoke(processes.acquire(name), recordedKey, function, recordedInput, nanos);
            operations.set(id, operation(id).named(name));
            return id;
        }
    }

    private <T extends @Nullable Object> Result<T> attempt(Callable<T> call) {
        try {
            return new Result<>(Outcome.OK, call.call(), null);
        } catch (Exception exception) {
            for (Throwable cause : Throwables.getCausalChain(exception)) {
                if (cause instanceof AssertionError assertion) {
                    throw assertion;
                }
            }
            if (exception instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return new Result<>(outcomeOf(exception), null, exception);
        }
    }

    private void finish(int id, Result<?> result, @Nullable Object output) {
        long nanos = clock.getAsLong();
        synchronized (this) {
            complete(id, result.outcome(), output, nanos);
            if (result.outcome() != Outcome.UNKNOWN) {
                processes.release(operation(id).clientId(), operation(id).process());
            }
            if (firstException == null) {
                firstException = result.exception();
            }
        }
    }

    private synchronized void setInput(int id, Object input) {
        operations.set(id, open(id).asking(input));
    }

    /**
     * Records an invocation, for clients that do not block. Call it before sending the request.
     *
     * @param process the client's number; a process must have only one operation in flight
     * @return the id to pass to {@link #complete}, counting from 0
     */
    public synchronized int invoke(
            long process, @Nullable Object key, String function, @Nullable Object input, long nanos) {
        Moment now = new Moment(events++, nanos);
        Operation operation = new Operation(process, key, function, input, Outcome.UNKNOWN, null, now, null);
        operations.add(operation);
        RecorderListener.report("INVOKE", operation, now);
        return operations.size() - 1;
    }

    /** Records the completion of operation {@code id}. The output must be null unless the outcome is {@code OK}. */
    public synchronized void complete(int id, Outcome outcome, @Nullable Object output, long nanos) {
        Operation open = open(id);
        Moment now = new Moment(events, nanos);
        operations.set(id, open.like(open.key(), open.input(), outcome, output, now));
        events++;
        RecorderListener.report(outcome.name(), open, now);
    }

    private Operation open(int id) {
        checkArgument(id >= 0 && id < operations.size(), "no operation %s", id);
        Operation open = operations.get(id);
        checkArgument(open.completed() == null, "operation %s completes twice", id);
        return open;
    }

    /** Returns the current state of operation {@code id}. */
    public synchronized Operation operation(int id) {
        return operations.get(id);
    }

    /** Returns the history so far. Operations that have not completed are {@code UNKNOWN}. */
    public synchronized History history() {
        return new History(operations);
    }

    /** Returns the first exception that a recorded lambda threw, or null. */
    public synchronized @Nullable Exception firstException() {
        return firstException;
    }

    /** Returns a summary such as "80 operations: 71 succeeded, 2 failed, 7 indeterminate". */
    @Override
    public synchronized String toString() {
        return OutcomeCounts.of(operations.stream().map(Operation::outcome)).text("operation");
    }
}
