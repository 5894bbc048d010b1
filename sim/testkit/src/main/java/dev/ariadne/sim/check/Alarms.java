package dev.ariadne.sim.check;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Collects the observations of one run, except for those that the test itself has turned off. No method throws, or affects the program. The run ends
 * at its first observation, unless the engine supplies {@linkplain #stopAt another condition}.
 */
@Internal
public final class Alarms {
    public final CheckSettings settings = new CheckSettings();
    public final Remarks remarks = new Remarks();

    private final LongSupplier clock;
    private final BooleanSupplier hasStalled;
    private @Nullable Predicate<Observation> stopCondition;
    private Log log = new Log();

    private static final class Log {
        final List<Observation> observations = new ArrayList<>();

        /** Identifies the observations so far, because a broken workload repeats one in every operation. */
        final Set<List<Object>> seen = new LinkedHashSet<>();

        /** The number of observations that the stop condition has seen. */
        int examined;

        @Nullable
        Observation stop;

        @Nullable
        Observation fatal;
    }

    /** @param clock supplies the simulated time, in nanoseconds */
    public Alarms(LongSupplier clock, BooleanSupplier hasStalled) {
        this.clock = clock;
        this.hasStalled = hasStalled;
    }

    public void raise(GenericCheck check, Alarm alarm) {
        if (settings.isOn(check)) {
            add(check.title, String.valueOf(alarm.getMessage()), alarm, check, /* isFatal= */ false);
        }
    }

    /** @param stack the evidence, without the simulator's frames */
    public void raise(GenericCheck check, String detail, StackTraceElement[] stack, @Nullable Throwable cause) {
        raise(check, new Alarm(detail, stack, cause));
    }

    /** Raises an alarm after which any other failure would only be a consequence. */
    public void raiseFatal(GenericCheck check, String detail) {
        if (settings.isOn(check)) {
            add(check.title, detail, new Alarm(detail), check, /* isFatal= */ true);
        }
    }

    /** Records a failure that belongs to no generic check and that the run survives, such as the failed assertion of an operation. */
    public void survive(String name, String detail, Throwable where) {
        add(name, detail, where, null, /* isFatal= */ false);
    }

    void add(String name, String detail, Throwable where, @Nullable GenericCheck check, boolean isFatal) {
        Optional<String> ignoredText = settings.textIgnoring(name, detail);
        if (ignoredText.isPresent()) {
            settings.ignored.merge(ignoredText.get(), 1L, Long::sum);
        } else if (isFatal ? end() == null : log.seen.add(keyOf(name, where))) {
            Violation violation = new Violation(name, clock.getAsLong(), detail);
            Observation seen = new Observation(violation, where, check, isFatal, hasStalled.getAsBoolean());
            log.observations.add(seen);
            log.fatal = isFatal ? seen : log.fatal;
            if (stopCondition == null) {
                examine();
            }
        }
    }

    private static List<Object> keyOf(String name, Throwable where) {
        List<Object> key = new ArrayList<>(List.of(name));
        for (Throwable each : Lists.asList(where, where.getSuppressed())) {
            key.add(List.of(each.getStackTrace()));
            key.add(Evidence.identify(each, Wording.of(each)));
        }
        if (where instanceof Alarm alarm) {
            key.add(alarm.origins());
        }
        return key;
    }

    public List<Observation> observations() {
        return Collections.unmodifiableList(log.observations);
    }

    /** Removes and returns the observations that have not ended the run. A later repetition counts as a new observation. */
    List<Observation> takeSurvived() {
        List<Observation> survived = log.observations.stream()
                .filter(each -> !each.isFatal() && !each.equals(log.stop))
                .toList();
        log.observations.removeAll(survived);
        log.seen.clear();
        log.examined = 0;
        return survived;
    }

    /** Ends the run at an observation that was {@linkplain #takeSurvived taken} earlier. */
    public void endAt(Observation taken) {
        log.observations.add(taken);
        log.stop = taken;
    }

    /** Lets the run continue past the observations that a condition rejects. The condition can only truncate the run. */
    public void stopAt(@Nullable Predicate<Observation> condition) {
        stopCondition = condition;
    }

    /** Returns whether the run has ended, or must call {@link #examine} to find that out. Any thread may call this. */
    public boolean needsAttention() {
        return log.examined < log.observations.size() || end() != null;
    }

    /**
     * Passes the new observations to the stop condition, and returns whether the run has ended. Only the test's thread may call this, because the
     * condition reads class files.
     */
    public boolean examine() {
        while (log.examined < log.observations.size()) {
            Observation next = log.observations.get(log.examined++);
            // A swallowed assertion is noticed late, so it replaces a failure that may be its consequence.
            boolean mayStop = log.stop == null || next.check() == GenericCheck.SWALLOWED_ASSERTION;
            if (mayStop && (stopCondition == null || stopCondition.test(next))) {
                log.stop = next;
            }
        }
        return end() != null;
    }

    /** Returns the observation that has met the stop condition, or else the fatal one, or else null. */
    public @Nullable Observation end() {
        return log.stop == null ? log.fatal : log.stop;
    }

    /** Removes the observation that has ended the run, because it has turned out not to count. */
    void withdrawEnd() {
        log.observations.remove(end());
        log.examined = 0;
        log.stop = null;
        log.fatal = null;
    }

    /** Removes all observations, because they have turned out not to count. */
    public void discardAll() {
        log = new Log();
    }

    /** Runs code as if the run had no observations, and then discards those of the code. */
    public void discardObservationsOf(Runnable code) {
        Log before = log;
        Predicate<Observation> condition = stopCondition;
        log = new Log();
        stopCondition = any -> false;
        try {
            code.run();
        } finally {
            log = before;
            stopCondition = condition;
        }
    }
}
