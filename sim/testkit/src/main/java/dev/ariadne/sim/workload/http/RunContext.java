package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.load.Load;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a run that can explain a response. Times are nanoseconds.
 *
 * @param load is null if the test has opened the script itself. Nothing is known then, so a fault or a restart can have happened at any time.
 */
record RunContext(@Nullable Load load) {
    /** @param startsAndExits counts how often the processes of all machines have started and ended */
    record Moment(long time, long startsAndExits) {}

    long now() {
        return load == null ? 0 : load.now();
    }

    Moment moment() {
        return new Moment(now(), startsAndExits());
    }

    /** Returns the time without faults after which a temporary state must have ended. The rest of the recovery limit leaves time to report that state. */
    Duration patience() {
        return load == null
                ? Duration.ZERO
                : Duration.ofMillis(load.settings().recoveryLimit().toMillis() * 3 / 4);
    }

    boolean faultsAreActive() {
        return load != null && SimThread.simulate(load.harness()::faultsAreActive);
    }

    /** Returns whether it is known that no fault can explain a response. */
    boolean isCalm() {
        return load != null && SimThread.simulate(load::isCalm);
    }

    boolean mayHaveHadFault() {
        return load == null || !SimThread.simulate(load.harness()::isUndisturbed);
    }

    /** Returns whether any process may have started or ended. */
    boolean mayHaveRestartedSince(Moment start) {
        return load == null || hasRestartedSince(start);
    }

    /** Returns whether any process is known to have started or ended. */
    boolean hasRestartedSince(Moment start) {
        return startsAndExits() != start.startsAndExits;
    }

    boolean hasBegunSince(Moment start, Predicate<Fault> isRelevant) {
        return load != null
                && SimThread.simulate(() -> load.harness().faults().begun().stream()
                        .anyMatch(each -> each.time() >= start.time && isRelevant.test(each.fault())));
    }

    private long startsAndExits() {
        return load == null
                ? 0
                : SimThread.simulate(() -> load.harness().machines().stream()
                        .mapToLong(machine -> 2L * Services.incarnation(machine) - (machine.isUp() ? 1 : 0))
                        .sum());
    }
}
