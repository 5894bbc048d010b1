package dev.ariadne.sim.engine.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.observe.HeldPass;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Origin;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Explains written chronicles, in which every reversal makes the run pass. */
class RaceSelectionTest {
    private static final int MACHINE = 1;
    private static final int HELD_THREAD = 1;
    private static final long HOLD_NANOS = 10_001;

    private final Chronicle chronicle = new Chronicle();
    private final Trace trace = new Trace(chronicle);

    private record Controls(boolean isFailing) implements Races.Reversal {
        @Override
        public boolean changesResult(Fault.Hold hold, long otherNanos) {
            return true;
        }

        @Override
        public boolean needsFailedSwaps() {
            return false;
        }

        @Override
        public boolean needsStaleReads() {
            return false;
        }

        @Override
        public boolean needsWakeUps() {
            return true;
        }

        @Override
        public boolean failsWithOtherChoicesAfter(long time) {
            return isFailing;
        }

        @Override
        public boolean isStall(long nanos) {
            return false;
        }
    }

    /** Each thread runs at the line that has its number. */
    private void add(long time, int thread, Kind kind, long position, String method) {
        Origin origin = new Origin(
                "thread-" + thread, List.of(new StackTraceElement("Store", "run", "Store.java", thread)), false);
        trace.add(time, MACHINE, origin, kind, "sessions", 0, thread, position, 0, "calls sessions." + method);
    }

    private void holdBeforePut() {
        add(0, HELD_THREAD, Kind.HOLD, HOLD_NANOS, "put");
        trace.attach(new HeldPass(chronicle.activities().get(0).number(), "Store.run:1", 1));
    }

    private Cause explain(boolean controlFails) {
        return Races.find(chronicle, new Controls(controlFails)).orElseThrow();
    }

    @Test
    void race_names_the_last_step_that_the_hold_admits() {
        holdBeforePut();
        add(2_000, 3, Kind.STEP, HELD_THREAD, "get");
        add(10_000, 2, Kind.STEP, HELD_THREAD, "remove");

        assertThat(explain(true).summary()).startsWith("Race on sessions").contains("sessions.remove");
    }

    @Test
    void thread_that_merely_overtakes_the_released_thread_is_not_blamed() {
        holdBeforePut();
        add(10_000, 2, Kind.STEP, HELD_THREAD, "remove");
        add(12_000, 3, Kind.STEP, HELD_THREAD, "get");

        assertThat(explain(true).summary()).startsWith("The failure needs a delay");
    }

    @Test
    void spurious_wake_up_is_a_cause_only_if_the_control_fails() {
        add(0, HELD_THREAD, Kind.SPURIOUS_WAKE_UP, 0, "wait");

        assertThat(explain(true).summary()).startsWith("Spurious wake-up");
        assertThat(explain(false).concernsFailure()).isFalse();
    }
}
