package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.effects.compare.EffectsCheck;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.workload.load.Load;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads the rows of the operations that keep getting unusual responses after the faults. If their requests have taken effect, the service has recovered
 * and has only changed the form of its success. Times are nanoseconds.
 */
final class StreakReview implements Runnable {
    private static final long INTERVAL_MIN = TimeUnit.SECONDS.toNanos(1);

    private final Load load;
    private final Acknowledgements acknowledgements;
    private final EffectsCheck check;
    private final int steps;
    private final long start;
    private long next;

    /** The streaks at the previous review, whose background work has had time since. */
    private List<List<Operation>> streaks = List.of();

    StreakReview(Load load, LoadService service, EffectsCheck check) {
        this.load = load;
        this.check = check;
        acknowledgements = service.acknowledgements;
        steps = service.requests().size();
        start = load.now();
    }

    /** The intervals grow, because each review of a streak reads all data. */
    @Override
    public void run() {
        if (load.now() < next) {
            return;
        }
        streaks.stream().filter(this::hasSucceeded).forEach(acknowledgements::accept);
        streaks = Orders.upTo(steps).stream()
                .map(step -> acknowledgements.streakOf(step, start))
                .filter(streak -> !streak.isEmpty())
                .toList();
        next = load.now() + Math.max(INTERVAL_MIN, (load.now() - start) / 4);
    }

    /** If the request changes none of the operation's own rows, they cannot show a success, and the responses must be close to one. */
    private boolean hasSucceeded(List<Operation> streak) {
        int step = streak.get(0).tail.get(0).step;
        return !acknowledgements.streakOf(step, start).isEmpty()
                && check.haveRowsOf(streak, Orders.repeated(step, 1))
                && (streak.stream().allMatch(acknowledgements::isCloseToSuccess)
                        || !check.haveRowsOf(streak, Orders.repeated(step, 0)));
    }
}
