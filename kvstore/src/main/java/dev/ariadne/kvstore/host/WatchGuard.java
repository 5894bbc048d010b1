package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Restoration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Keeps a watch from reporting that nothing has changed if this node cannot know that. An empty result waits until the
 * node has caught up with a leader. After an election timeout without that, the node rejects its watches, so that their
 * clients move to another node. Only the node loop may use this class.
 */
final class WatchGuard implements RequestBridge.Server {
    /** No node lags by this many entries. A revision that is further ahead comes from another restore of a backup. */
    private static final long AHEAD_MAX = 1L << 32;

    /** Likewise for a restored node that has caught up. The restores of a sole member are only this far apart for each second between them. */
    private static final long RESTORED_AHEAD_MAX = 1_000_000;

    private record Held(KvRequest request, Consumer<KvReply> reply) {}

    private final KvServer server;
    private final RaftNode node;
    private final Queue<Held> held = new ArrayDeque<>();

    /** The number of consecutive ticks at which the node had not caught up. */
    private long ticksBehind;

    WatchGuard(KvServer server) {
        this.server = server;
        node = server.node();
        ticksBehind = -2L * node.electionTicks(); // the first election after a start may take this long
    }

    @Override
    public void request(long now, KvRequest request, Consumer<KvReply> reply) {
        if (!(request.body() instanceof Watch watch)) {
            server.request(now, request, reply);
        } else if (isOfAnotherCluster(watch.after())) {
            reply.accept(new KvReply.Done(request.id(), new Result.Forgotten(node.applied())));
        } else {
            server.request(now, request, response -> {
                if (response instanceof KvReply.Done done
                        && done.result() instanceof Result.Changes found
                        && found.changes().isEmpty()
                        && !node.isCaughtUp()) {
                    Watch rest = new Watch(watch.prefix(), found.revision(), watch.limit(), 0);
                    held.add(new Held(new KvRequest(request.id(), rest), reply));
                } else {
                    reply.accept(response);
                }
            });
        }
    }

    private boolean isOfAnotherCluster(long revision) {
        long aheadMax = node.applied() > Restoration.GAP && node.isCaughtUp() ? RESTORED_AHEAD_MAX : AHEAD_MAX;
        return node.applied() > 0 && revision - node.applied() > aheadMax;
    }

    void tick() {
        ticksBehind = node.isCaughtUp() ? 0 : ticksBehind + 1;
        if (isOutdated()) {
            server.expireWatches();
        }
    }

    private boolean isOutdated() {
        return ticksBehind > node.electionTicks();
    }

    /** Repeats or rejects the watches whose results are held, if their time has come. */
    void release(long now) {
        while (!held.isEmpty() && (node.isCaughtUp() || server.failure() != null)) {
            Held watch = held.remove();
            server.request(now, watch.request(), watch.reply());
        }
        while (!held.isEmpty() && isOutdated()) {
            Held watch = held.remove();
            watch.reply().accept(new KvReply.Refused(watch.request().id(), KvReply.Reason.NOT_LEADER, null));
        }
    }
}
