package dev.ariadne.scenarios.oracle;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that no request is forgotten. Clients retry, so they would hide a node that never responds.
 *
 * <ul>
 *   <li>Responds: a node responds to a request at most once. In a healthy cluster, it responds to every request that it
 *       has received since its start. A non-member need respond only to reads, because it may never learn the outcome
 *       of its entries.
 * </ul>
 */
final class ResponseOracle {

    private record Pending(int node, KvRequest request, long arrival) {}

    private final GlobalView view;

    /** The time after which a node has given up a read or a membership change that cannot succeed. */
    private final long patienceNanos;

    /** In order of arrival. */
    private final Map<RequestId, Pending> pending = new LinkedHashMap<>();

    private long restBegan;

    ResponseOracle(GlobalView view, Knobs knobs) {
        this.view = view;
        patienceNanos =
                knobs.nanos(Knob.ATTEMPT_MILLIS) + knobs.get(Knob.ELECTION_TICKS) * knobs.nanos(Knob.TICK_MILLIS);
    }

    void requested(int node, KvRequest request) {
        pending.put(request.id(), new Pending(node, request, now()));
    }

    void replying(int node, KvRequest request) {
        view.require(pending.remove(request.id()) != null, "Responds", node, "responds twice to %s", request);
    }

    void down(int node) {
        pending.values().removeIf(each -> each.node() == node);
    }

    void restBegins() {
        restBegan = now();
    }

    /** Checks the requests that have waited for longer than a node's patience while all clocks were correct. */
    void restEnds(List<NodeId> members) {
        oldest(members)
                .filter(oldest -> Math.max(oldest.arrival(), restBegan) + patienceNanos < now())
                .ifPresent(this::report);
    }

    boolean isWaiting(List<NodeId> members) {
        return oldest(members).isPresent();
    }

    /** Checks all requests. The cluster must have been healthy for long enough. */
    void checkAll(List<NodeId> members) {
        oldest(members).ifPresent(this::report);
    }

    private Optional<Pending> oldest(List<NodeId> members) {
        return pending.values().stream()
                .filter(each -> each.request().body() instanceof KvOperation.Read
                        || (members.contains(NodeId.of(each.node()))
                                && !view.cluster().isLost(each.node())))
                .findFirst();
    }

    private void report(Pending forgotten) {
        view.report("Responds", forgotten.node(), "never responds to " + forgotten.request());
    }

    private long now() {
        return view.cluster().world().now();
    }
}
