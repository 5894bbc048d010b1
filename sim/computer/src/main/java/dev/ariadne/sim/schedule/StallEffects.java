package dev.ariadne.sim.schedule;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Notices when the stalls of a run have broken the timing of the test itself, so that a failure of the run says nothing about the code under test. */
public final class StallEffects {
    private long begin = -1;
    private long end = -1;
    private boolean breaksTest;
    private boolean isBetweenSteps;
    private boolean hasLaterSwitch;
    private boolean hasTimedOut;
    private boolean failsAtOnce;

    /** The beginning of the failure that the stalls have excused, or an empty string. */
    public String excusedFailure = "";

    /** The qualified names of the methods in which a wait has expired since the start of a stall. */
    private final Set<String> timedOutMethods = new TreeSet<>();

    StallEffects() {}

    /** @param isOfTest whether the test's own thread stalls in a class of the test */
    public void stalled(long now, long nanos, boolean isOfTest) {
        begin = begin < 0 ? now : begin;
        end = Math.max(end, now + nanos);
        isBetweenSteps |= isOfTest;
    }

    void switched() {
        hasLaterSwitch |= hasStall();
    }

    public boolean hasStall() {
        return begin >= 0;
    }

    /** Must be called when a wait of the test has expired. */
    public void testWaitExpired(long waitBegin) {
        breaksTest |= hasStall() && end - Math.max(begin, waitBegin) > TimerRaces.STALL_MIN_NANOS / 2;
    }

    /** @param callers the program's frames between the wait and the test */
    public void waitExpiredIn(List<StackTraceElement> callers) {
        if (hasStall()) {
            callers.forEach(frame -> timedOutMethods.add(methodOf(frame)));
        }
    }

    /**
     * Must be called at the end of each timed wait of the test's thread.
     *
     * @param isOwnTimeout whether the wait has expired after a stall, and the test may have chosen its duration
     */
    public void testThreadWaited(boolean isOwnTimeout) {
        hasTimedOut = isOwnTimeout;
    }

    private static String methodOf(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName();
    }

    /** Returns whether a wait has expired inside the method of a frame, since the start of a stall. */
    public boolean hasTimedOutIn(StackTraceElement frame) {
        return timedOutMethods.contains(methodOf(frame));
    }

    public void testFails() {
        failsAtOnce |= hasTimedOut;
    }

    /** Returns whether the test has failed after its own timeout, and before any further timed wait of its thread. */
    public boolean failsAtOnce() {
        return failsAtOnce;
    }

    /** Must be called when the test reads a clock after the start of a stall, because the test may then assert a duration. */
    public void testReadsClock() {
        breaksTest = true;
    }

    /** A test that fails merely because it was slow between two of its own steps depends on its timing. */
    public boolean breakTest() {
        return breaksTest || (isBetweenSteps && !hasLaterSwitch);
    }
}
