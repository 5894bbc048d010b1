package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.host.Alarms;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Alarms on the clock of a node or a client. */
final class StepAlarms implements Alarms {

    private record Alarm(long due, long number, Runnable task) {}

    private final LongSupplier clock;
    private final NavigableSet<Alarm> waiting =
            new TreeSet<>(Comparator.comparingLong(Alarm::due).thenComparingLong(Alarm::number));
    private long alarms;

    StepAlarms(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public long now() {
        return clock.getAsLong();
    }

    @Override
    public Runnable set(Runnable task, long delayNanos) {
        Alarm alarm = new Alarm(now() + delayNanos, ++alarms, task);
        waiting.add(alarm);
        return () -> waiting.remove(alarm);
    }

    @Override
    public void close() {
        waiting.clear();
    }

    void runDue() {
        while (!waiting.isEmpty() && waiting.first().due() <= now()) {
            Alarm first = waiting.first();
            waiting.remove(first);
            first.task().run();
        }
    }
}
