package dev.ariadne.sim.suite.requests;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Measures the CPU time that the experiments and their reports take. The first run of the tests is free, apart from its experiments. */
public final class RequestBudget {
    /** The account of the work that belongs to no single endpoint. */
    private static final String COMMON = "";

    public final Duration limit;

    /** The time that the endpoints can expect to share. It is below the limit if the real time will run out first. */
    final Duration expected;

    private final Supplier<Duration> cpuTime;
    private final BooleanSupplier isLate;
    private final Map<String, Duration> byAccount = new HashMap<>();
    private Meter meter = new Meter.Stopped();

    private sealed interface Meter {
        record Stopped() implements Meter {}

        record Running(String account, Duration since) implements Meter {}
    }

    /** @param isLate returns whether the real time has run out */
    public RequestBudget(Duration limit, Duration expected, Supplier<Duration> cpuTime, BooleanSupplier isLate) {
        this.limit = limit;
        this.expected = expected;
        this.cpuTime = cpuTime;
        this.isLate = isLate;
    }

    /** Charges the following time to an endpoint. */
    synchronized void start(String endpoint) {
        stop();
        meter = new Meter.Running(endpoint, cpuTime.get());
    }

    public void startCommon() {
        start(COMMON);
    }

    public synchronized void stop() {
        if (meter instanceof Meter.Running running) {
            byAccount.merge(running.account, cpuTime.get().minus(running.since), Duration::plus);
        }
        meter = new Meter.Stopped();
    }

    /** Performs work, and charges all of its time. */
    public void charge(Runnable work) {
        startCommon();
        work.run();
        stop();
    }

    public synchronized Duration spent() {
        Duration current =
                meter instanceof Meter.Running running ? cpuTime.get().minus(running.since) : Duration.ZERO;
        return byAccount.values().stream().reduce(current, Duration::plus);
    }

    synchronized Duration spentOn(String endpoint) {
        return byAccount.getOrDefault(endpoint, Duration.ZERO);
    }

    public boolean isSpent() {
        return spent().compareTo(limit) >= 0 || isLate.getAsBoolean();
    }
}
