package dev.ariadne.raft.node;

/**
 * Detects a disk call that does not return. The watchdog times single calls instead of jobs, so that neither a long
 * queue nor a large snapshot makes a slow disk appear hung.
 */
final class DiskWatchdog {
    /**
     * The minimum number of checks that must see the same call. The time between two checks counts for at most this
     * fraction of the timeout, or for one tick, because the process may have been paused or the clock may have jumped.
     */
    private static final int CHECKS_MIN = 10;

    private final Workers.Gauge currentCall;
    private final long timeoutNanos;
    private final long intervalNanosMax;

    private long lastCall = WatchedDisk.IDLE;
    private long lastCheck;
    private long waitedNanos;

    /** @param currentCall the gauge of a {@link WatchedDisk} */
    DiskWatchdog(Workers.Gauge currentCall, RaftNodeConfig config) {
        this.currentCall = currentCall;
        timeoutNanos = config.diskTimeoutNanos();
        intervalNanosMax = Math.max(config.tickNanos(), timeoutNanos / CHECKS_MIN);
    }

    /** Samples the current call. The loop calls this method whenever ticks are due. */
    void check(long now) {
        long call = currentCall.get();
        boolean isWaiting = call != WatchedDisk.IDLE && call == lastCall;
        waitedNanos = isWaiting ? waitedNanos + Math.min(now - lastCheck, intervalNanosMax) : 0;
        lastCall = call;
        lastCheck = now;
    }

    boolean isHung() {
        return waitedNanos >= timeoutNanos;
    }
}
