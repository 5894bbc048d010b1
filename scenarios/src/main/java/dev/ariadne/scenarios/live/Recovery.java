package dev.ariadne.scenarios.live;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Measures the recovery time. The measurement starts when a healthy quorum exists. It ends at the first completion of
 * an update that was sent after that moment. Thread-safe.
 */
final class Recovery implements LiveClients.Listener {
    /** The number of retained updates, which covers about ten seconds. */
    private static final int UPDATES_MAX = 8_192;

    private record Update(long begunNanos, long endNanos) {}

    /** The most recent updates, in completion order. */
    private final Deque<Update> updates = new ArrayDeque<>();

    private final List<Long> all = new ArrayList<>();

    @Override
    public synchronized void answered(boolean isUpdate, long begunNanos, long endNanos) {
        if (!isUpdate) {
            return;
        }
        updates.addLast(new Update(begunNanos, endNanos));
        if (updates.size() > UPDATES_MAX) {
            updates.removeFirst();
        }
        notifyAll();
    }

    /**
     * Waits for the service to recover. {@code healthyNanos} is the time at which a quorum became healthy, which must
     * be recent.
     *
     * @return the recovery time, or empty if the service does not recover within {@code nanosMax} from now
     */
    synchronized OptionalLong await(long healthyNanos, long nanosMax) throws InterruptedException {
        long begin = System.nanoTime();
        OptionalLong back = first(healthyNanos);
        while (back.isEmpty() && System.nanoTime() - begin < nanosMax) {
            TimeUnit.NANOSECONDS.timedWait(this, nanosMax - (System.nanoTime() - begin));
            back = first(healthyNanos);
        }
        back.ifPresent(all::add);
        return back;
    }

    /** Returns the time from {@code nanos} to the completion of the first update that started after it. */
    private OptionalLong first(long nanos) {
        return updates.stream()
                .filter(update -> update.begunNanos() - nanos > 0)
                .mapToLong(update -> update.endNanos() - nanos)
                .findFirst();
    }

    /** Returns all recovery times so far, in ascending order. */
    synchronized List<Long> all() {
        return all.stream().sorted().toList();
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.2f s", nanos / (double) TimeUnit.SECONDS.toNanos(1));
    }
}
