package dev.ariadne.scenarios.steps;

import dev.ariadne.checker.history.History;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** The program on the nodes of a {@link StepCluster}, together with its clients. */
interface Service {

    /** The inputs of a running node. */
    interface Server {
        RaftNode raft();

        void receive(long now, Message message);

        void disconnected(long now, NodeId peer);

        void wake(long now);

        /** Does the work that the preceding input has caused, and shows the node to the oracles. */
        void flush();
    }

    /** The kinds of requests that the adversary chooses between. */
    enum RequestKind {
        WRITE,
        READ,
        /** A request of the operator that concerns the members. */
        CHANGE,
        TRANSFER,
        /** Makes clients give up. */
        EXPIRE,
    }

    /** Returns the entry of a node in the address book of a new cluster. */
    Contact firstContact(StepNode node);

    /** Recovers a node, and announces it to the oracles. */
    Server boot(StepNode node) throws IOException;

    void stopped(StepNode node);

    /** Advances the clock of the clients. */
    void advance(long nanos);

    /** Returns the text of a random request for a running node, or nothing if no such request is possible now. */
    Optional<String> randomRequest(RequestKind kind, StepNode node, Draws draws);

    /**
     * Returns the action that sends a request to a node, which may be down.
     *
     * @throws IllegalArgumentException if the text is not a request
     */
    Consumer<StepNode> parseRequest(String text);

    /** Sends a write and a read to a running node, and reports each one that succeeds. */
    void probe(StepNode node, Consumer<RequestKind> onSuccess);

    /** Returns whether a healthy cluster still has a request to finish. */
    boolean isWaiting();

    /** Reports a violation for a request without a response. */
    void checkResponses();

    /** Checks the clients' results at the end of a run. */
    void checkHistory();

    History history();
}
