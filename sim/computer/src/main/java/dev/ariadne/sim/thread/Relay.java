package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.thread.DriverContext;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.world.World;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Avoids switches between real threads, which cost more than most of the work between them. A simulated thread that
 * yields runs the world's events itself until a thread gets the next turn. It then hands over to that thread directly,
 * or continues if the turn is its own. The driver resumes only for events that must run on it.
 *
 * <p>All threads of a run share one relay. It changes neither the events nor their times.
 */
public final class Relay {
    private final World world;
    private final Schedule schedule;
    private final Carriers carriers = new Carriers();
    final FutileSpinners spinners = new FutileSpinners();

    /** The thread to which the driver handed the turn. The driver waits for this thread to return control. */
    private @Nullable SimThread first;

    /** The thread that has the turn, or had it last. */
    private volatile @Nullable SimThread running;

    private volatile boolean isDriverWaiting;

    /** The number of turns so far. It may overflow. */
    private final AtomicInteger turns = new AtomicInteger();

    /** Whether the bookkeeping after a turn is still pending. */
    private boolean isOpen;

    /** Whether a thread that has yielded is running the world's events. */
    private volatile boolean isMoved;

    /** The thread that runs the world's events while {@link #isMoved} is set. */
    private @Nullable SimThread moved;

    private final BooleanSupplier isBreak = this::hasGivenTurn;
    private final Predicate<BooleanSupplier> asDriver = this::evaluateAsDriver;

    /** Set by {@link #recall}: the next thread that yields returns control to the driver. */
    private volatile boolean isRecalled;

    private volatile int mostInitializers;

    public Relay(World world, Schedule schedule) {
        this.world = world;
        this.schedule = schedule;
        world.beforeEveryRun(spinners::disturb);
    }

    public Schedule schedule() {
        return schedule;
    }

    Carriers carriers() {
        return carriers;
    }

    /** Ends the carriers, after the simulated threads have ended. */
    public void end() {
        carriers.close();
        first = null;
        running = null;
    }

    /** Gives a thread the turn. If a yielding thread is running the current event, the handover happens when that event is complete. */
    void turn(SimThread next) {
        running = next;
        turns.incrementAndGet();
        isOpen = true;
        if (!isMoved) {
            first = next;
            isDriverWaiting = true;
            try {
                next.execution.goOn();
            } catch (RuntimeException | Error e) {
                isOpen = false;
                throw e;
            } finally {
                isDriverWaiting = false;
            }
            close();
        }
    }

    /** Gives a thread a turn inside the current event, and waits until it yields. The caller may be the driver or a simulated thread. */
    void lendTurn(SimThread next) {
        SimThread outerFirst = first;
        SimThread outerRunning = running;
        first = next;
        running = next;
        try {
            next.execution.goOn();
        } finally {
            first = outerFirst;
            running = outerRunning;
        }
    }

    private void close() {
        SimThread last = running;
        if (isOpen && last != null) {
            isOpen = false;
            last.threads.turnIsOver();
        }
    }

    /**
     * Runs events on a yielding thread. Returns the thread that has the next turn, or null if control returns to the
     * driver through {@link #first}.
     */
    @Nullable
    SimThread runOn(SimThread thread) {
        if (isRecalled || thread.threads.frozenTime.isEnabled() || thread.threads.isStuck() || !world.canRunOn()) {
            return null;
        }
        isMoved = true;
        try {
            close();
            moved = thread;
            return world.runOn(isBreak, asDriver) ? running : null;
        } finally {
            moved = null;
            isMoved = false;
        }
    }

    private boolean hasGivenTurn() {
        return isOpen;
    }

    private boolean evaluateAsDriver(BooleanSupplier condition) {
        SimThread thread = Objects.requireNonNull(moved);
        return DriverContext.evaluate(condition, thread, first(thread).execution.driver());
    }

    /** Returns the thread on which the driver waits. */
    SimThread first(SimThread otherwise) {
        SimThread asked = first;
        return asked == null ? otherwise : asked;
    }

    /** Returns the thread that has the turn, or had it last. */
    SimThread running(SimThread otherwise) {
        SimThread last = running;
        return last == null ? otherwise : last;
    }

    /** Names the thread that has the turn, for a progress report. Any thread may call this, and the result may be stale. */
    public Optional<String> describeRunning() {
        SimThread last = running;
        return last == null || !isOpen
                ? Optional.empty()
                : Optional.of(last.name() + " on " + last.threads.owner.name());
    }

    /** Returns whether the driver is waiting for simulated threads to return control. Any thread may call this. */
    boolean isDriverWaiting() {
        return isDriverWaiting;
    }

    /** Returns the number of the current turn. */
    int turns() {
        return turns.get();
    }

    /** Returns whether the turn with the given number has not ended yet. */
    boolean isDuring(int turn) {
        return !isMoved && turns.get() == turn;
    }

    /** Makes the next thread that yields return control to the driver. */
    void recall() {
        isRecalled = true;
    }

    void reportInitializers(int ofProcess) {
        if (ofProcess > mostInitializers) {
            mostInitializers = ofProcess;
        }
    }

    /** Returns the highest number of static initializers that one process has run so far. Any thread may call this. */
    public int mostInitializers() {
        return mostInitializers;
    }
}
