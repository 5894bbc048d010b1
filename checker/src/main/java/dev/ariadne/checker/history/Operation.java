package dev.ariadne.checker.history;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One operation of one client. Inputs, outputs and keys must be immutable and are compared with {@code equals}.
 * Integers read from EDN are {@code Long}.
 *
 * <p>This class is not a record, so that an operation needs one object instead of three.
 */
public sealed class Operation permits NamedOperation {
    /** The {@link #completedEvent} of an operation that never completed. */
    private static final int NEVER = -1;

    /** The {@link #response} of a read whose record states that the key did not exist. */
    static final Object MISSING_KEY = new Object();

    private final long process;
    private final @Nullable Object key;
    private final String function;
    private final @Nullable Object input;
    private final Outcome outcome;
    private final @Nullable Object output;
    private final int invokedEvent;
    private final int completedEvent;
    private final long invokedNanos;
    private final long completedNanos;

    /**
     * Creates an operation.
     *
     * @param process the client's number; a process has one operation in flight at a time
     * @param key the object that the operation accesses, or null if the history has only one
     * @param function the name of the operation, such as "read"
     * @param input the argument, or null
     * @param outcome whether the operation succeeded, failed or is indeterminate
     * @param output the response, which must be null unless the outcome is {@code OK}
     * @param invoked when the client sent the request
     * @param completed when the client learned the outcome; may be null only if the outcome is {@code UNKNOWN}
     */
    public Operation(
            long process,
            @Nullable Object key,
            String function,
            @Nullable Object input,
            Outcome outcome,
            @Nullable Object output,
            Moment invoked,
            @Nullable Moment completed) {
        checkArgument(
                completed != null || outcome == Outcome.UNKNOWN,
                "an operation with outcome %s must have a completion",
                outcome);
        checkArgument(
                output == null || outcome == Outcome.OK,
                "an operation with outcome %s must not have the output %s",
                outcome,
                output);
        checkArgument(
                completed == null || invoked.event() < completed.event(),
                "the invocation %s must precede the completion %s",
                invoked,
                completed);
        this.process = process;
        this.key = key;
        this.function = function;
        this.input = input;
        this.outcome = outcome;
        this.output = output;
        this.invokedEvent = invoked.event();
        this.invokedNanos = invoked.nanos();
        this.completedEvent = completed == null ? NEVER : completed.event();
        this.completedNanos = completed == null ? Moment.NO_TIME : completed.nanos();
    }

    /** Returns the unique number of the process that ran the operation. */
    public long process() {
        return process;
    }

    /** Returns the client's name or number, formatted for messages. */
    public String client() {
        return String.valueOf(process);
    }

    /** Returns the client's id as it was recorded: a {@code Long}, or a name such as a string or a keyword. */
    public Object clientId() {
        return process;
    }

    public @Nullable Object key() {
        return key;
    }

    public String function() {
        return function;
    }

    public @Nullable Object input() {
        return input;
    }

    public Outcome outcome() {
        return outcome;
    }

    public @Nullable Object output() {
        return output == MISSING_KEY ? null : output;
    }

    /** Returns whether this is a read whose record states that the key did not exist. Its output is then null. */
    public boolean keyWasMissing() {
        return output == MISSING_KEY;
    }

    /** Returns the output, or {@link #MISSING_KEY}. */
    @Nullable
    Object response() {
        return output;
    }

    public Moment invoked() {
        return new Moment(invokedEvent, invokedNanos);
    }

    public @Nullable Moment completed() {
        return completedEvent == NEVER ? null : new Moment(completedEvent, completedNanos);
    }

    int completedEvent() {
        return completedEvent;
    }

    /** Returns whether the client received a response. If it did not, a model considers only the operation's effect. */
    public boolean ok() {
        return outcome == Outcome.OK;
    }

    /**
     * Returns the input, or the output if there is no input. Some clients record the argument only in the completion.
     */
    public @Nullable Object argument() {
        return input == null ? output() : input;
    }

    /**
     * Returns the event before which a successful operation must have taken effect. For any other operation, returns
     * {@code Integer.MAX_VALUE}.
     */
    public int deadline() {
        return ok() ? completedEvent : Integer.MAX_VALUE;
    }

    /** Returns a copy with a different outcome and output, and the same completion time. */
    public Operation ended(Outcome end, @Nullable Object answer) {
        return like(key, input, end, answer, completed());
    }

    /** Returns a copy with a different input. */
    public Operation asking(@Nullable Object argument) {
        return like(key, argument, outcome, output, completed());
    }

    /** Returns a copy with a different key, input and output. */
    Operation about(@Nullable Object object, @Nullable Object argument, @Nullable Object answer) {
        return like(object, argument, outcome, answer, completed());
    }

    /** Returns an operation with the same client, function and invocation time. */
    Operation like(
            @Nullable Object object,
            @Nullable Object argument,
            Outcome end,
            @Nullable Object answer,
            @Nullable Moment completion) {
        return new Operation(process, object, function, argument, end, answer, invoked(), completion);
    }

    /** Returns an operation with the same client, times and outcome as this one, but a different request and response. */
    public Operation withCall(
            @Nullable Object newKey, String newFunction, @Nullable Object newInput, @Nullable Object newOutput) {
        Operation call =
                new Operation(process, newKey, newFunction, newInput, outcome, newOutput, invoked(), completed());
        return this instanceof NamedOperation ? call.named(clientId()) : call;
    }

    /** Returns a copy with a different process number and no client name. */
    Operation by(long client) {
        return new Operation(client, key, function, input, outcome, output, invoked(), completed());
    }

    /** Returns a copy with a client name. */
    Operation named(Object name) {
        return new NamedOperation(name, this);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Operation that
                && invokedEvent == that.invokedEvent
                && completedEvent == that.completedEvent
                && invokedNanos == that.invokedNanos
                && completedNanos == that.completedNanos
                && process == that.process
                && outcome == that.outcome
                && function.equals(that.function)
                && Objects.equals(key, that.key)
                && Objects.equals(input, that.input)
                && Objects.equals(output, that.output);
    }

    /** Hashes only the event numbers, because they are unique within a history and inputs may be large. */
    @Override
    public int hashCode() {
        return 31 * invokedEvent + completedEvent;
    }

    @Override
    public String toString() {
        return "Operation[process=" + process + ", key=" + key + ", function=" + function + ", input=" + input
                + ", outcome=" + outcome + ", output=" + output() + ", invoked=" + invoked() + ", completed="
                + completed() + "]";
    }
}
