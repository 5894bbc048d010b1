package locks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/** Records which threads, on all machines, are between a successful acquisition and their call of {@code unlock}. */
final class Holders {
    record Holder(String thread, boolean isExclusive) {}

    // An ArrayList has no switch points, so each method is atomic in the simulation.
    private final List<Holder> current = new ArrayList<>();
    private long acquisitions;

    void enter(Holder holder) {
        boolean conflicts = current.stream().anyMatch(other -> other.isExclusive() || holder.isExclusive());
        assertThat(conflicts)
                .withFailMessage("%s acquired the lock, which is still held by %s", holder, current)
                .isFalse();
        current.add(holder);
        acquisitions++;
    }

    void leave(Holder holder) {
        current.remove(holder);
    }

    long acquisitions() {
        return acquisitions;
    }

    /** Returns once no thread has held the lock for the given time. */
    void awaitIdle(long millis) throws InterruptedException {
        boolean wasFree;
        long before;
        do {
            wasFree = current.isEmpty();
            before = acquisitions;
            Thread.sleep(millis);
        } while (!wasFree || acquisitions != before);
    }
}
