package dev.ariadne.sim.schedule;

import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.disk.DiskFaults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the {@linkplain Step steps} of a run for the sweep, and starts the faults that wait for a step. Identifying a step requires its stack,
 * so threads report their steps only if {@link #watches} is true.
 */
public final class Steps {
    private static final DiskCall[] CALLS = DiskCall.values();

    private record Key(int window, int machine, String id, int peer) {}

    /** An action that waits for a number of matching passes. */
    private static final class Trigger {
        final Predicate<Pass> matches;
        final BiConsumer<Integer, Integer> action;
        final boolean isScripted;
        long passesLeft;

        Trigger(Predicate<Pass> matches, long passes, BiConsumer<Integer, Integer> action, boolean isScripted) {
            this.matches = matches;
            this.action = action;
            this.isScripted = isScripted;
            passesLeft = passes;
        }
    }

    /** One execution of a step. */
    public record Pass(int machine, Step step, int peer) {}

    private final Map<String, Step> known = new LinkedHashMap<>();
    private final Map<Key, StepVisits> visits = new LinkedHashMap<>();
    private final List<Trigger> triggers = new ArrayList<>();

    private Predicate<Pass> series = pass -> false;
    private boolean expectsFaults;
    private boolean sendsAreRequests;
    private Runnable onFault = () -> {};
    private List<Integer> inWindow = List.of();
    private int window = -1;
    private int scripted;
    private @Nullable IntFunction<DiskFaults> disks;

    /** The step whose disk call is in progress, and the disk's counters before that call. */
    private @Nullable StepVisits inDiskCall;

    private long diskCallTime;

    /** The latest file change of each machine, until a send or another change follows it. */
    private final Map<Integer, StepVisits> latestChanges = new LinkedHashMap<>();

    private final long[] callsBefore = new long[CALLS.length];

    /** Makes the run record its steps. The function returns the counters of a machine's disk. */
    public void record(IntFunction<DiskFaults> ofMachines) {
        disks = ofMachines;
    }

    /**
     * Makes the writes to outgoing TCP connections the only sends that are steps, including those within one machine. An
     * existing test needs this, because its servers often run in its own process.
     */
    public void watchRequests() {
        sendsAreRequests = true;
    }

    public boolean watchesRequests() {
        return sendsAreRequests;
    }

    /** Sets the action that runs on the thread at whose step a fault starts. */
    public void onFault(Runnable action) {
        onFault = action;
    }

    /** Begins a fault window in which the given machines take part. */
    public void openWindow(List<Integer> machines) {
        window++;
        latestChanges.clear();
        inWindow = machines;
    }

    public void closeWindow() {
        inWindow = List.of();
    }

    /**
     * Announces that a plan line will wait for a step. The machines are then watched for the whole window, as they were in the run that recorded the
     * step, because the name of a step depends on the thread's previous operation.
     */
    public void expectFaults() {
        expectsFaults = true;
    }

    public boolean watches(int machine) {
        return scripted > 0 || ((disks != null || expectsFaults) && inWindow.contains(machine));
    }

    /** Starts a fault at the nth pass of a step from now on. The predicate and the action receive the machine and its peer. */
    public void trigger(
            String id, BiPredicate<Integer, Integer> matches, long nth, BiConsumer<Integer, Integer> action) {
        triggers.add(new Trigger(
                pass -> pass.step.id().equals(id) && matches.test(pass.machine, pass.peer), nth, action, false));
    }

    /** Offers each pass to a series of faults, which returns whether it has started one. */
    public void offerPassesTo(Predicate<Pass> faults) {
        expectFaults();
        series = faults;
    }

    /** Cancels the faults that are waiting for a step. */
    public void cancelFaults() {
        series = pass -> false;
        triggers.removeIf(trigger -> !trigger.isScripted);
    }

    /**
     * Runs an action at the nth step from now on that a source line makes, directly or through the methods that it calls.
     *
     * @param action receives the machine that passes the step
     */
    public void triggerAtLine(String line, long nth, IntConsumer action) {
        Predicate<Pass> matches =
                pass -> pass.step.lines().stream().map(Step::line).anyMatch(line::equals);
        scripted++;
        BiConsumer<Integer, Integer> once = (machine, peer) -> {
            scripted--;
            action.accept(machine);
        };
        triggers.add(new Trigger(matches, nth, once, true));
    }

    /** Returns the step with the given ID. The supplier is called only for a new step. */
    public Step step(String id, Supplier<Step> created) {
        return known.computeIfAbsent(id, any -> created.get());
    }

    /** Returns a step that the run has passed. */
    public Step step(String id) {
        return Objects.requireNonNull(known.get(id));
    }

    /** Must be called just before a step. Returns whether a fault has been started. */
    public boolean pass(int machine, Step step, int peer, long now) {
        if (disks != null && inWindow.contains(machine)) {
            StepVisits passed = visits.computeIfAbsent(
                    new Key(window, machine, step.id(), peer), any -> new StepVisits(window, machine, step, peer));
            passed.add(now);
            inDiskCall = step.isDisk() ? passed : null;
            diskCallTime = now;
            if (!step.isDisk()) {
                followLatestChange(passed, now);
            }
            for (int i = 0; step.isDisk() && i < CALLS.length; i++) {
                callsBefore[i] = disks.apply(machine).calls(CALLS[i]);
            }
        }
        Pass pass = new Pass(machine, step, peer);
        List<Trigger> due = new ArrayList<>(0);
        for (Trigger trigger : triggers) {
            if (trigger.matches.test(pass) && --trigger.passesLeft == 0) {
                due.add(trigger);
            }
        }
        triggers.removeAll(due);
        due.forEach(trigger -> trigger.action.accept(machine, peer));
        boolean hasStarted = series.test(pass) || !due.isEmpty();
        if (hasStarted) {
            onFault.run();
        }
        return hasStarted;
    }

    /**
     * Must be called when the disk has received the calls of a step.
     *
     * @param isQuery returns whether the step only looks at files
     */
    public void afterDiskCall(BooleanSupplier isQuery) {
        StepVisits passed = inDiskCall;
        inDiskCall = null;
        for (int i = 0; passed != null && disks != null && i < CALLS.length; i++) {
            if (disks.apply(passed.machine()).calls(CALLS[i]) > callsBefore[i]
                    && (CALLS[i] != DiskCall.META || !isQuery.getAsBoolean())) {
                passed.calls.add(CALLS[i]);
            }
        }
        if (passed != null && passed.hasEffect()) {
            followLatestChange(passed, diskCallTime);
            latestChanges.put(passed.machine(), passed);
        }
    }

    private void followLatestChange(StepVisits next, long time) {
        StepVisits change = latestChanges.remove(next.machine());
        if (change != null) {
            change.successors.putIfAbsent(next, time);
        }
    }

    /** Returns the passes of a step in the current window, or null if the run has recorded none. */
    public @Nullable StepVisits visitsOf(int machine, Step step, int peer) {
        return visits.get(new Key(window, machine, step.id(), peer));
    }

    /** Returns the recorded steps in the order of their first passes. */
    public Collection<StepVisits> visits() {
        return Collections.unmodifiableCollection(visits.values());
    }
}
