package dev.ariadne.sim.process;

import static com.google.common.base.Verify.verify;
import static dev.ariadne.sim.world.Event.BOOTED;

import dev.ariadne.host.ActorBacklog;
import dev.ariadne.host.HostContract;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.network.Receiver;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.world.Cursor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.EventQueue;
import dev.ariadne.sim.world.EventSamples;
import dev.ariadne.sim.world.MovableEvent;
import dev.ariadne.sim.world.Timer;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a process from boot to termination, and the {@link Host} that its program sees. Every event passes through {@link #dispatch},
 * which drops the event if the incarnation is dead and holds it during a boot or a pause. An event that throws ends the incarnation.
 */
final class Incarnation implements ThreadedHost, Receiver {
    /**
     * The maximum delay of a timer, which is over a century. A timer with a longer delay never fires, because its deadline could
     * overflow and the timer would then block all other timers.
     */
    private static final long DELAY_MAX_NANOS = Long.MAX_VALUE / 2;

    /** The process ID of a program that a container's start script has launched. */
    private static final long CONTAINER_PID = 7;

    final Supervisor supervisor;
    final SimProcess process;
    final Cursor cursor = new Cursor();
    final ActorBacklog jobs = new ActorBacklog();
    final Mailbox mailbox;

    /** Counts all starts of the process, and so identifies this incarnation in traces and random streams. */
    private final int number;

    private final int numberOnDisk;
    private final TreeSet<String> actors = new TreeSet<>();

    /** Timers, ordered by local time. Only the earliest timer has an alarm in the world's event queue. */
    private final EventQueue timers = new EventQueue();

    /** The alarm's event, which fires the earliest timer. */
    private final MovableEvent bell = new Event(this::ring, true);

    private @Nullable Timer alarm;
    private long alarmAt = Long.MAX_VALUE;

    /** The events that arrived during a boot or a pause, in order. */
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();

    private final Backlog backlog = new Backlog(this);

    /** The trace notes of running jobs, kept so that jobs interrupted by a crash appear in the trace. Empty unless tracing is on. */
    private final List<Cursor.Notes> underWay = new ArrayList<>();

    private boolean dead;
    private boolean paused;
    private long pauseStart;
    private long pausedNanos;

    /** The name of the running actor; null on the event loop. */
    private @Nullable String actor;

    /** Set by {@link #halt}, so that the process ends even if the code under test catches the error. */
    private @Nullable HaltError halting;

    private @Nullable Runnable restOfBoot;
    private @Nullable Booted booted;

    Incarnation(Supervisor supervisor, SimProcess process, int number) {
        this.supervisor = supervisor;
        this.process = process;
        this.number = number;
        numberOnDisk = process.disk().countBoot();
        mailbox = new Mailbox(this, jobs);
    }

    // Lifecycle.

    /** Runs the program's boot code. The boot ends at the simulated time that the cursor shows when that code returns. */
    void boot() {
        cursor.open(supervisor.world.now(), supervisor.world.now());
        Booted result = null;
        Throwable cause = null;
        try {
            result = PortableBooted.of(Objects.requireNonNull(process.program.boot(this), "boot gave null"));
        } catch (Throwable e) {
            cause = e;
        }
        cause = haltOr(cause);
        Cursor.Notes notes = cursor.close();
        Booted running = result;
        Throwable failure = cause;
        restOfBoot = () -> {
            notes.into(supervisor.world.trace(), EventKind.BOOT.label(), id(), failure == null ? BOOTED : "failed");
            if (failure != null) {
                supervisor.ended(this, failure);
            } else if (running != null) {
                booted = running;
                mailbox.cameUp();
                supervisor.cameUp(this);
                dispatch("started", running::started);
                if (!paused) {
                    release();
                }
            }
        };
        at(notes.end(), this::finishBoot);
    }

    /** Completes the boot, unless it is complete already. */
    void finishBoot() {
        Runnable rest = restOfBoot;
        restOfBoot = null;
        if (rest != null) {
            rest.run();
        }
    }

    /** Schedules an event that runs only if this incarnation is still alive. The event runs even if the incarnation is paused. */
    void at(long time, Runnable event) {
        supervisor.world.schedule(time, new Event(event, false));
    }

    /**
     * Like {@link #at}, for an event that a job produces. Its order among simultaneous events does not depend on when the job actually ran.
     */
    void atFromJob(long time, Runnable event) {
        supervisor.world.schedule(time, 1 + id(), new Event(event, false));
    }

    private void atAnywhere(long time, Runnable event) {
        supervisor.world.schedule(time, new Event(event, true));
    }

    /** An event that runs only if this incarnation is still alive. */
    private final class Event implements MovableEvent {
        private final Runnable action;
        private final boolean isAnywhere;

        Event(Runnable action, boolean isAnywhere) {
            this.action = action;
            this.isAnywhere = isAnywhere;
        }

        @Override
        public boolean canMove() {
            return isAnywhere && runsOnAnyThread();
        }

        @Override
        public void run() {
            if (!dead) {
                action.run();
            }
        }
    }

    /** Runs code of the process as one event. */
    void dispatch(String kind, Runnable event) {
        if (dead) {
            return;
        }
        if (paused || booted == null) {
            process.eventsHeld += paused ? 1 : 0;
            held.add(supervisor.world.following(() -> dispatch(kind, event)));
            return;
        }
        if (backlog.isClear(supervisor.world.now())) {
            handle(kind, event);
        } else {
            process.eventsDelayed++;
            backlog.add(supervisor.world.following(() -> handle(kind, event)));
        }
    }

    private void handle(String kind, Runnable event) {
        backlog.busyUntil(supervisor.world.now() + process.eventNanos);
        supervisor.world.trace().mark(supervisor.world.now(), kind, id());
        ProgramObserver observer = process.observer;
        if (observer != null) {
            observer.handlerBegins(kind);
        }
        Throwable cause = null;
        try {
            event.run();
        } catch (Throwable e) {
            cause = e;
        }
        Throwable end = haltOr(cause);
        if (end != null) {
            supervisor.world.finish(() -> supervisor.ended(this, end));
        } else if (observer != null) {
            observer.handlerEnds();
        }
    }

    @Override
    public boolean runsOnAnyThread() {
        return booted != null && booted.runsOnAnyThread();
    }

    @Override
    public void receive(int from, byte[] message) {
        Booted receiver = booted;
        verify(receiver != null, "message for a process that is not up");
        if (process.isEventDriven()) {
            mailbox.receive(receiver, from, message);
        } else {
            dispatch("receive", () -> receiver.receive(from, message));
        }
    }

    @Override
    public void disconnected(int peer) {
        Booted receiver = booted;
        verify(receiver != null, "reset of a process that is not up");
        dispatch("reset", () -> receiver.disconnected(peer));
    }

    @Override
    public boolean isConnectedTo(int peer) {
        return booted != null && booted.isConnectedTo(peer);
    }

    void pause() {
        pauseStart = paused ? pauseStart : supervisor.world.now();
        paused = true;
    }

    void resume() {
        pausedNanos += paused ? supervisor.world.now() - pauseStart : 0;
        paused = false;
        if (booted != null) {
            release();
        }
    }

    /** Defers an event until the process resumes. */
    void hold(Runnable event) {
        held.add(event);
    }

    /** Schedules each held event separately at the current time, ahead of any later events. */
    private void release() {
        while (!held.isEmpty()) {
            at(supervisor.world.now(), held.remove());
        }
    }

    /**
     * Notifies the program that its process is ending while the machine stays up. Returns the receiver that responds to messages in
     * place of the process, or null.
     */
    @Nullable
    Receiver leave() {
        Deputy deputy = booted == null ? null : booted.leaves();
        if (deputy == null) {
            return null;
        }
        return (from, message) -> {
            byte[] answer = deputy.answer(message);
            if (answer != null) {
                supervisor.network.send(id(), from, answer, "REFUSED");
            }
        };
    }

    void begun(Cursor.Notes notes) {
        if (!notes.lines().isEmpty()) {
            underWay.add(notes);
        }
    }

    void done(Cursor.Notes notes) {
        underWay.remove(notes);
    }

    void die() {
        dead = true;
        underWay.forEach(notes -> notes.tellUntil(supervisor.world.now(), trace(), id()));
        if (booted != null) {
            booted.ended();
        }
        held.clear();
        mailbox.clear();
        timers.clear(); // they refer to the objects of the process
        if (alarm != null) {
            alarm.cancel();
        }
    }

    @Override
    public long pausedNanos() {
        return pausedNanos;
    }

    boolean isPaused() {
        return paused;
    }

    @Nullable
    Booted booted() {
        return booted;
    }

    /**
     * Returns the halt error if the code that just ran has halted the process. Otherwise returns the exception that the
     * code threw, or null if it threw none.
     */
    @Nullable
    Throwable haltOr(@Nullable Throwable thrown) {
        HaltError halt = halting;
        halting = null; // A halt in a job takes effect when the job ends. The loop runs until then.
        return halt == null ? thrown : halt;
    }

    // Host methods.

    @Override
    public int id() {
        return process.id();
    }

    @Override
    public int incarnation() {
        return numberOnDisk;
    }

    @Override
    public long now() {
        return process.clock.at(worldNow());
    }

    @Override
    public Timer after(long delayNanos, Runnable action) {
        HostContract.checkTimer(delayNanos, action);
        checkOnLoop("set a timer");
        sampleCaller();
        if (process.observer != null) {
            process.observer.setsTimer(delayNanos);
        }
        Timer timer = new Timer(supervisor.world.following(action), () -> checkOnLoop("cancel a timer"));
        if (delayNanos <= DELAY_MAX_NANOS) {
            timers.add(now() + delayNanos, timer);
            setAlarm();
        }
        return timer;
    }

    @Override
    public void send(int to, byte[] message, String label) {
        HostContract.checkMessage(message, label);
        checkOnLoop("send");
        sampleCaller();
        if (cursor.isRunning()) {
            byte[] copy = message.clone();
            at(cursor.now(), () -> dispatch("send", () -> transmit(to, copy, label)));
        } else if (!dead && halting == null) {
            transmit(to, message, label);
        }
    }

    private void transmit(int to, byte[] message, String label) {
        ProgramObserver observer = process.observer;
        if (observer == null) {
            supervisor.network.send(id(), to, message, label);
        } else if (to >= 0 && to < SimNetwork.ENDPOINTS_MAX) { // no process has any other ID
            mailbox.send(to, message, label);
            observer.sends(to, label);
        }
    }

    /** The threads of a machine take their own samples, because its network stack also sends and sets timers. */
    private void sampleCaller() {
        EventSamples samples = supervisor.world.samples();
        if (samples.isDue() && booted != null && !runsOnAnyThread()) {
            samples.add("node " + id(), Optional.empty());
        }
    }

    @Override
    public SimDisk disk() {
        return process.disk();
    }

    @Override
    public Draws draws(String label) {
        return supervisor.world.draws(label, id(), number);
    }

    @Override
    public boolean buggify(String point) {
        long begun = cursor.isRunning() ? cursor.begun() : supervisor.world.now();
        return supervisor.buggify.fires(point, id(), number, actor == null ? "" : actor, begun);
    }

    @Override
    public void sometimes(String name, boolean condition) {
        supervisor.sometimes.accept(name, condition);
    }

    @Override
    public <J, A> Consumer<J> startActor(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer) {
        checkOnLoop("start an actor");
        HostContract.addActor(actors, name, batch, onAnswer);
        return new Actor<>(this, name, batch, onAnswer)::submit;
    }

    @Override
    public Error halt(String reason) {
        halting = new HaltError(reason);
        throw halting;
    }

    // ThreadedHost methods.

    @Override
    public World world() {
        return supervisor.world;
    }

    @Override
    public int starts() {
        return number;
    }

    @Override
    public long processId() {
        return world().variations().use(Variation.SAME_PID) ? CONTAINER_PID : 1_000L * number + id();
    }

    @Override
    public OptionalLong rebootedAt() {
        return process.rebootedAt;
    }

    @Override
    public Trace trace() {
        return supervisor.world.trace();
    }

    @Override
    public void later(long nanos, String kind, Runnable event) {
        at(worldNow() + nanos, () -> dispatch(kind, event));
    }

    @Override
    public void laterAnywhere(long nanos, String kind, Runnable event) {
        atAnywhere(worldNow() + nanos, () -> dispatch(kind, event));
    }

    @Override
    public void useDisk(Runnable calls, Runnable whenOver) {
        cursor.open(worldNow(), worldNow());
        try {
            calls.run();
        } finally {
            Cursor.Notes notes = cursor.close();
            atAnywhere(notes.end(), () -> {
                notes.into(trace(), EventKind.DISK.label(), id(), "thread");
                dispatch("disk", whenOver);
            });
        }
    }

    // Support for actors.

    /** Returns the global simulated time as the running code sees it. During a boot or a job, it is ahead of the world's clock. */
    @Override
    public long worldNow() {
        return cursor.isRunning() ? cursor.now() : supervisor.world.now();
    }

    @Override
    public long epochNanos() {
        return supervisor.world.epochNanos();
    }

    void enterActor(String name) {
        actor = name;
    }

    void leaveActor() {
        actor = null;
    }

    void checkOnLoop(String what) {
        HostContract.checkOnLoop(actor == null, id(), what);
    }

    // Timers.

    /** Reschedules the alarm after the clock has changed. */
    void clockChanged() {
        alarmAt = Long.MAX_VALUE;
        if (alarm != null) {
            alarm.cancel();
        }
        setAlarm();
    }

    private void setAlarm() {
        if (dead || timers.size() == 0) {
            return;
        }
        long due = process.clock.worldTimeOf(timers.firstTime());
        long at = Math.max(due, worldNow());
        if (at >= alarmAt || due == Long.MAX_VALUE) {
            return;
        }
        if (alarm != null) {
            alarm.cancel();
        }
        alarmAt = at;
        alarm = supervisor.world.scheduleTimer(at, bell);
    }

    /** Fires the earliest timer. Other timers that are due fire as separate events. */
    private void ring() {
        alarmAt = Long.MAX_VALUE;
        Runnable first = timers.removeFirst();
        if (first instanceof Timer timer && timer.isPending()) {
            supervisor.timersRung++;
            dispatch(EventKind.TIMER.label(), timer);
        }
        setAlarm();
    }
}
