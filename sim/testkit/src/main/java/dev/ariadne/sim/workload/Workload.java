package dev.ariadne.sim.workload;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.checks.EffectSettings;
import dev.ariadne.sim.workload.checks.Recovery;
import dev.ariadne.sim.workload.load.LoadSettings;
import dev.ariadne.sim.workload.load.OperationIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Repeats one operation in several threads during the next {@code Sim.run}, and checks that the operation works again after the faults.
 *
 * <pre>{@code
 * sim.server("cache", CacheServer.class);
 * sim.workload("app", () -> {
 *     CacheClient cache = new CacheClient("cache", 7000);
 *     return id -> assertThat(cache.echo(id)).isEqualTo(id);
 * });
 * sim.run(Faults.usual());
 * }</pre>
 *
 * <p>The constants of {@link dev.ariadne.sim.check.GenericCheck} describe the checks. Call the methods that change settings before {@code Sim.run}.
 */
public final class Workload {
    private static final int DEFAULT_THREADS = 4;
    private static final int THREADS_MAX = 1_000;
    private static final int CONFIRMING_OPERATIONS_MAX = 1_000;

    final String name;
    final Machine machine;
    final Setup setup;
    final OperationIds ids = new OperationIds();

    /** The operations of which the check of effects has seen all requests acknowledged. */
    final Set<String> completed = new LinkedHashSet<>();

    int confirmingOperations;
    boolean retries;
    boolean probesCapacity;
    boolean allowsDenseRuns = true;

    private final List<Class<? extends Exception>> expected = new ArrayList<>();
    private final Map<String, DataStore> stores = new LinkedHashMap<>();
    private final List<String> ignored = new ArrayList<>();
    private final List<String> compensated = new ArrayList<>();

    /** Has the stack of the call of {@link #checkingEffects}, or is null. */
    private @Nullable Throwable effectsDeclaration;

    private int threads = DEFAULT_THREADS;
    private Duration interval = Duration.ofSeconds(1);
    private boolean hasOwnInterval;
    private @Nullable Duration timeLimit;
    private Duration recoveryLimit = Recovery.LIMIT;
    private boolean reopens = true;
    private boolean hasStarted;

    /** One use of the system under test. */
    @FunctionalInterface
    public interface Operation {
        /**
         * Must throw an exception unless the operation has achieved its effect. For example, it must wait for the acknowledgement of a message, and
         * throw on an HTTP error status. A failed assertion fails the run.
         *
         * @param id is unique within the run, such as {@code app-17}
         */
        void run(String id) throws Exception;
    }

    /** Creates the objects that the threads share, such as a client library. It runs on the workload's machine. */
    @FunctionalInterface
    public interface Setup {
        Operation open() throws Exception;
    }

    Workload(String name, Machine machine, Setup setup) {
        this.name = name;
        this.machine = machine;
        this.setup = setup;
    }

    /** Sets the number of threads that share the operation. The default is 4, so pass 1 if the operation is not thread-safe. */
    public Workload threads(int count) {
        checkArgument(
                count >= 1 && count <= THREADS_MAX,
                "The workload %s needs from 1 to %s threads, but got %s.",
                name,
                THREADS_MAX,
                count);
        return change(() -> threads = count);
    }

    /** Sets the time between two rounds. In a round, all threads start together, and each runs three operations. The default is one second. */
    public Workload every(Duration time) {
        checkTime("every", time);
        return change(() -> {
            interval = time;
            hasOwnInterval = true;
        });
    }

    /** Repeats a failed operation with the same ID until it succeeds. Use this for an operation that is meant to be idempotent. */
    public Workload retrying() {
        return change(() -> retries = true);
    }

    /**
     * Fails the run if an operation neither returns nor throws within the given time, even during an outage. Pass the sum of the timeouts that the
     * operation has configured. The check tolerates a further 250 ms. A fault of the workload's own machine,
     * such as a pause, extends the limit by the time for which it overlaps the operation.
     */
    public Workload within(Duration limit) {
        checkTime("within", limit);
        return change(() -> timeLimit = limit);
    }

    /** Sets the time after the faults within which the operation must work again. The default is 400 s, and the minimum is 30 s. */
    public Workload recoveringWithin(Duration limit) {
        checkArgument(
                limit.toSeconds() >= 30 && limit.toDays() < 365,
                "Workload.recoveringWithin needs at least 30 s and less than a year, but got %s.",
                limit);
        return change(() -> recoveryLimit = limit);
    }

    /**
     * Continues after the recovery until a series of this many operations is as successful and about as fast as without faults. The run fails after
     * three bad series. Pass more operations than your largest pool has slots.
     */
    public Workload confirmingRecovery(int operations) {
        checkArgument(
                operations >= 1 && operations <= CONFIRMING_OPERATIONS_MAX,
                "Workload.confirmingRecovery needs from 1 to %s operations, but got %s.",
                CONFIRMING_OPERATIONS_MAX,
                operations);
        return change(() -> confirmingOperations = operations);
    }

    /** Keeps using an embedded store after a failed operation. By default, the workload restarts the process and opens the store again. */
    public Workload withoutReopening() {
        return change(() -> reopens = false);
    }

    /**
     * Checks after the faults that many concurrent operations can still use as many connections as without faults. This finds a pool that has leaked
     * a slot. The operation must be thread-safe, and the pool must be limited to at most 16 connections.
     */
    public Workload probeCapacity() {
        return change(() -> probesCapacity = true);
    }

    /** Declares an exception that the operation documents. It counts as an ordinary failure, even without a fault, and never as a programming error. */
    public Workload expecting(Class<? extends Exception> type) {
        return change(() -> expected.add(type));
    }

    /**
     * Turns the test's dense runs off. Each of their rounds ends only when all its operations have. That does not suit an operation that waits for a
     * later one.
     */
    public Workload withoutDenseRuns() {
        return change(() -> allowsDenseRuns = false);
    }

    /**
     * Fails the run unless, after faults, races and retries, the data equals the result of some serial order of the same requests without faults.
     * The check observes the test's PostgreSQL, MySQL, Kafka and HTTP stubs. The operation should put its ID into its data.
     *
     * <p>Ariadne then repeats failed requests, ends some operations early, and adds runs in which the requests of one operation race. An operation in
     * Java counts as one request, and must be thread-safe.
     */
    public Workload checkingEffects() {
        return change(() -> effectsDeclaration = new Throwable());
    }

    /**
     * Excludes data from the check of effects.
     *
     * @param names tables such as {@code history}, columns such as {@code job.worker}, or JSON members such as {@code event.payload/trace}. A final
     *     asterisk matches any text, and {@code kafka:*} names a whole store.
     */
    public Workload ignoring(String... names) {
        return changeEffects("ignoring", () -> ignored.addAll(List.of(names)));
    }

    /** Adds a store to the check of effects. */
    public Workload observing(DataStore store) {
        return changeEffects("observing", () -> stores.put("store" + (stores.size() + 1), store));
    }

    /** Names the statuses with which the service marks a request that it has undone. Such a request is then right, even if its client sees that status. */
    public Workload compensatingWith(String... statuses) {
        return changeEffects("compensatingWith", () -> compensated.addAll(List.of(statuses)));
    }

    private Workload changeEffects(String method, Runnable setting) {
        checkState(
                checksEffects(), "Workload.%s applies to the check of effects. Call checkingEffects() first.", method);
        return change(setting);
    }

    boolean checksEffects() {
        return effectsDeclaration != null;
    }

    /** Returns the IDs of the operations that have succeeded, in the order in which they ended. */
    public List<String> acknowledged() {
        RaceHooks.acquire(ids, RaceHooks.ANY);
        return List.copyOf(completed.isEmpty() ? ids.acknowledged() : completed);
    }

    /** Returns the IDs of all operations that have begun, in order. One that is not acknowledged may or may not have taken effect. */
    public List<String> attempted() {
        return List.copyOf(ids.attempted());
    }

    /** Returns the machine that runs the operation. */
    public Machine machine() {
        return machine;
    }

    /** Returns the settings of the load, and rejects all later changes. */
    LoadSettings freeze(boolean isEmbedded) {
        hasStarted = true;
        return new LoadSettings(
                name,
                machine,
                isEmbedded,
                threads,
                interval,
                /* allowsLightLoad= */ !hasOwnInterval && threads <= DEFAULT_THREADS,
                retries,
                reopens,
                checksEffects() ? EffectSettings.FIRST_NUMBER : 1,
                /* isReadAtEnd= */ checksEffects()
                        || (setup instanceof HttpScript script && script.builder.hasFinalRequests()),
                timeLimit,
                recoveryLimit,
                List.copyOf(expected));
    }

    EffectSettings effectSettings() {
        return new EffectSettings(Objects.requireNonNull(effectsDeclaration), stores, ignored, compensated);
    }

    private static void checkTime(String method, Duration time) {
        checkArgument(
                time.toMillis() >= 1 && time.toMinutes() < 5,
                "Workload.%s needs at least 1 ms and less than 5 minutes, but got %s.",
                method,
                time);
    }

    private Workload change(Runnable setting) {
        checkState(!hasStarted, "The workload %s has already started. Change its settings before sim.run.", name);
        setting.run();
        return this;
    }
}
