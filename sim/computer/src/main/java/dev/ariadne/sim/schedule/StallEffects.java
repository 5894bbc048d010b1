package dev.ariadne.sim.schedule;

/** Notices when the stalls of a run have broken the timing of the test itself, so that a failure of the run says nothing about the code under test. */
public final class StallEffects {
    private long begin = -1;
    private long end = -1;
    private boolean breaksTest;
    private boolean isBetweenSteps;
    private boolean hasLaterSwitch;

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

    /** Must be called when the test reads a clock after the start of a stall, because the test may then assert a duration. */
    public void testReadsClock() {
        breaksTest = true;
    }

    /** A test that fails merely because it was slow between two of its own steps depends on its timing. */
    public boolean breakTest() {
        return breaksTest || (isBetweenSteps && !hasLaterSwitch);
    }
}
