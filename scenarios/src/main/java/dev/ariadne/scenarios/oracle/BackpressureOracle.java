package dev.ariadne.scenarios.oracle;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that a leader limits its load only when it must.
 *
 * <ul>
 *   <li>Backpressure: a leader rejects a command as busy only if its queue of waiting requests is full, or if the command would take the
 *       unapplied tail of its log beyond the limit of uncommitted bytes.
 * </ul>
 *
 * <p>The oracle does not check runs with buggify, in which a leader may reject any command.
 */
final class BackpressureOracle {
    private final GlobalView view;
    private final boolean isChecked;
    private final long bytesMax;
    private final long waitingMax;

    /** The bytes that each running node accepted as leader in earlier terms, and never applied while it was the leader. */
    private final Map<Integer, Long> abandoned = new TreeMap<>();

    BackpressureOracle(GlobalView view, Knobs knobs) {
        this.view = view;
        isChecked = knobs.get(Knob.BUGGIFY) == 0;
        bytesMax = knobs.get(Knob.UNCOMMITTED_BYTES);
        waitingMax = knobs.get(Knob.WAITING);
    }

    void replying(int node, KvRequest request, KvReply reply) {
        boolean isBusy = reply instanceof KvReply.Refused refused && refused.reason() == KvReply.Reason.BUSY;
        if (!isChecked || !isBusy || !(request.body() instanceof Command command)) {
            return;
        }
        KvServer server = view.cluster().server(node);
        if (server == null || server.inspect().waiting() >= waitingMax) {
            return;
        }
        view.met(Situation.UNCOMMITTED_LIMIT_REACHED);
        long tail = unappliedBytes(node);
        long bytes = KvCodec.encode(command).length();
        view.require(
                tail > 0 && tail + bytes > bytesMax,
                "Backpressure",
                node,
                "rejects a command of %s bytes as busy, but only %s bytes are unapplied and the limit is %s",
                bytes,
                tail,
                bytesMax);
    }

    /** Must be called while the node's view still has its previous role. */
    void roleChanging(int node, Role next) {
        if (view.node(node).leads()) {
            abandoned.merge(node, unappliedBytes(node), Long::sum);
        } else if (next == Role.LEADER) {
            abandoned.computeIfPresent(node, (same, bytes) -> Math.max(0, bytes - unappliedBytes(node)));
        }
    }

    /** Must be called after the entries were added to the node's view. */
    void appendedByLeader(int node, List<Entry> entries) {
        long earlier = abandoned.getOrDefault(node, 0L);
        if (isChecked && earlier > 0 && !entries.get(0).data().isEmpty()) {
            long tail = unappliedBytes(node);
            view.met(Situation.RE_ELECTED_NEAR_LIMIT, tail <= bytesMax && tail + earlier > bytesMax);
        }
    }

    void down(int node) {
        abandoned.remove(node);
    }

    private long unappliedBytes(int node) {
        KvServer server = view.cluster().server(node);
        LogModel log = view.node(node).log;
        if (server == null || log == null) {
            return 0;
        }
        long bytes = 0;
        long applied = Math.max(server.node().applied(), log.base().id().index());
        for (long index = applied + 1; index <= log.last().id().index(); index++) {
            Entry entry = log.get(index).entry();
            bytes += entry == null ? 0 : entry.payloadSize();
        }
        return bytes;
    }
}
