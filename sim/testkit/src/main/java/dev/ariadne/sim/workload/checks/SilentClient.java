package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.socket.SocketUsage;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Recognizes a client that has reconnected after a fault, but lets its operations time out without sending them. The fault explains the loss of the old
 * connections, but not silence on the new ones. A circuit breaker does not match, because it fails at once. Times are nanoseconds.
 */
final class SilentClient {
    private static final long WAIT_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    /** A client may pause briefly after it has reconnected. */
    private static final long SILENCE_MIN = TimeUnit.SECONDS.toNanos(3);

    private final Load load;
    private final Harness harness;

    /** The most connections that the process has had at a successful operation. */
    private int usualConnections;

    /** Whether every successful operation has sent data. An operation that only receives may wait for its server. */
    private boolean alwaysSends = true;

    SilentClient(Load load, Harness harness) {
        this.load = load;
        this.harness = harness;
    }

    private Optional<SocketUsage> sockets() {
        return RunningProcess.of(load.machine()).map(RunningProcess::sockets);
    }

    private List<SocketUsage.Connection> connections() {
        return sockets().stream()
                .flatMap(usage -> usage.connections().stream())
                .filter(each -> each.isOutgoing() && !each.hasEnded())
                .toList();
    }

    private long silence() {
        return sockets().map(SocketUsage::silentNanos).orElse(0L);
    }

    void succeeded(Call call) {
        alwaysSends &= silence() <= load.now() - call.start();
        usualConnections = Math.max(usualConnections, connections().size());
    }

    /** Returns whether an operation that has just failed shows such a client. */
    boolean isShownBy(Call call) {
        long waited = load.now() - call.start();
        if (!alwaysSends || usualConnections == 0 || waited < WAIT_MIN || silence() <= Math.max(waited, SILENCE_MIN)) {
            return false;
        }
        List<SocketUsage.Connection> open = connections();
        return open.size() >= usualConnections
                && open.stream().allMatch(each -> each.hasResponse() && isNewerThanFaults(load.now() - each.ageNanos()))
                && isOnlyClient();
    }

    private boolean isNewerThanFaults(long time) {
        for (FaultHistory.Begun each : harness.faults().begun()) {
            if (each.end() > time || FaultVariants.isPermanent(FaultVariants.immediate(each.fault()))) {
                return false;
            }
        }
        return true;
    }

    /** Otherwise the operation may wait for another machine, such as a producer that has not reconnected yet. */
    private boolean isOnlyClient() {
        int own = load.machine().id();
        return harness.network().peersOf(own).stream()
                .map(harness.network()::peersOf)
                .mapToInt(Set::size)
                .allMatch(peers -> peers == 1);
    }
}
