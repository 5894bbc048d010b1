package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.text.Quantities;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Waits until the servers are ready and the test's measure of unfinished work has stayed at zero for some time. */
final class QuietWait {
    /** The backlog is sampled this often in each period, because it may need a query of a real database. */
    private static final int SAMPLES_PER_PERIOD = 10;

    private static final Duration PERIOD_MIN = Duration.ofMillis(100);

    /** The period begins again whenever one of these values changes. */
    private record Sample(long backlog, int serverStarts) {}

    private QuietWait() {}

    static void await(Sim sim, Duration period, LongSupplier backlog) {
        Duration timeout = sim.simulator.participants.timeout();
        checkArgument(
                period.compareTo(PERIOD_MIN) >= 0 && period.compareTo(timeout) < 0,
                "awaitQuiet needs a period of at least 0.1 s and less than sim.timeout (%s), but got %s.",
                Waits.seconds(timeout),
                Waits.seconds(period));
        String unstarted = sim.simulator.participants.unstartedClients();
        checkState(unstarted == null, "awaitQuiet does not start clients. %s", unstarted);
        long deadline = sim.world().now() + timeout.toNanos();
        long changedAt = sim.world().now();
        Sample previous = null;
        while (true) {
            int starts = sim.simulator.onDriver(() -> awaitServers(sim));
            Sample sample = new Sample(backlog.getAsLong(), starts);
            checkArgument(
                    sample.backlog() >= 0,
                    "The backlog of awaitQuiet must not be negative, but is %s.",
                    sample.backlog());
            long now = sim.world().now();
            changedAt = sample.equals(previous) ? changedAt : now;
            previous = sample;
            if (sample.backlog() == 0 && now - changedAt >= period.toNanos()) {
                return;
            } else if (now >= deadline) {
                throw new AssertionError("The system did not become quiet within " + Waits.seconds(timeout)
                        + ". Its backlog must be 0 for " + Waits.seconds(period) + ", but has been " + sample.backlog()
                        + " for " + Quantities.duration(now - changedAt) + " since it last changed or a server started."
                        + Waits.states(sim.simulator.participants.servers()) + Participants.TIMEOUT_REMEDY);
            }
            sim.runFor(period.dividedBy(SAMPLES_PER_PERIOD));
        }
    }

    /** Waits until the servers are ready, and returns how often they have started. */
    private static int awaitServers(Sim sim) {
        sim.awaitReady();
        return sim.simulator.participants.servers().stream()
                .mapToInt(server -> sim.supervisor().process(server.id()).incarnations())
                .sum();
    }
}
