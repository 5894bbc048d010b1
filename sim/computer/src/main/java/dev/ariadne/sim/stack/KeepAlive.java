package dev.ariadne.sim.stack;

import dev.ariadne.sim.process.Host;

/** Implements TCP keep-alive. It probes an idle peer, and aborts the connection after a number of unanswered probes. */
final class KeepAlive {
    private final Host host;
    private final Runnable probe;
    private final Runnable giveUp;
    private final LazyTimer timer;
    private long idleNanos;
    private long intervalNanos;
    private int probes;
    private long heardAt;
    private int unanswered;

    /** The value of TCP_USER_TIMEOUT. If it is positive, it replaces the limit on the number of probes. */
    long userTimeoutNanos;

    KeepAlive(Host host, Runnable probe, Runnable giveUp) {
        this.host = host;
        this.probe = probe;
        this.giveUp = giveUp;
        timer = new LazyTimer(host, this::ring);
    }

    void set(long idle, long interval, int count) {
        idleNanos = idle;
        intervalNanos = interval;
        probes = count;
        heard();
        if (idle == 0) {
            timer.clear();
        } else {
            timer.set(idle);
        }
    }

    void heard() {
        heardAt = host.now();
        unanswered = 0;
    }

    void stop() {
        timer.clear();
    }

    private void ring() {
        long silent = host.now() - heardAt;
        if (silent < idleNanos) {
            timer.set(idleNanos - silent);
        } else if (userTimeoutNanos > 0 ? unanswered > 0 && silent >= userTimeoutNanos : unanswered == probes) {
            giveUp.run();
        } else {
            unanswered++;
            probe.run();
            timer.set(intervalNanos);
        }
    }
}
