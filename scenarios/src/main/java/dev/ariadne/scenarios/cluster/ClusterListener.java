package dev.ariadne.scenarios.cluster;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.sim.disk.Crash;

/** Observes a cluster. Most methods run inside a node's code, so they must not modify the node or throw. */
public interface ClusterListener {
    /** Called when a node has recovered and is running. */
    void up(int node, KvServer server);

    /** Called for each event from a node's Raft core, possibly while the node is still starting. */
    void event(int node, RaftEvent event);

    /** Called when a node sends a message to another node. */
    void sending(int node, Message message);

    /** Called when a message from another node has passed the identity checks and is about to be handled. */
    void receiving(int node, Message message);

    /** Called when a node has finished handling one input. */
    void handled(int node, KvServer server);

    /** Called when a client request arrives at a node. */
    void requested(int node, KvRequest request);

    /** Called when a node responds to a request. {@code applied} is the node's applied index. */
    void replying(int node, KvRequest request, KvReply reply, long applied);

    /** Called before the disk of a stopped node is replaced by an empty one. */
    void wiping(int node);

    /** Called before the disk of a stopped node is replaced by an older copy. */
    void puttingBack(int node);

    /**
     * Called when a node has started on an older disk copy, and may from now on send messages that are based on that
     * copy.
     */
    void takesPart(int node);

    /** Called when a node has detected that its disk is an older copy, and has stopped with that error. */
    void refused(int node);

    /** Called when the nemesis has crashed a node. */
    void crashed(int node, Crash kind);

    /** Called when a node has stopped itself, or failed to start, with an error message. */
    void stopped(int node, String reason);

    /** Called when a node's code has thrown an uncaught exception. */
    void broke(int node, Throwable cause);
}
