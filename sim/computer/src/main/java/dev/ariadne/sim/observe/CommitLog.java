package dev.ariadne.sim.observe;

import java.util.List;

/** The transactions that a server has committed in a traced run. The server adds its log with {@link dev.ariadne.sim.world.Trace#attach}. */
public interface CommitLog {
    List<Commit> commits();

    enum Outcome {
        COMMITTED,
        /** The server has received the commit, but has not responded. */
        UNKNOWN,
        /** A stub has acted on a request. Its only table has the name of its machine. */
        ACTED
    }

    /** @param requests the last request has committed the others */
    record Commit(List<Request> requests, Outcome outcome) {}

    /**
     * A SQL statement, or a request to a stub.
     *
     * @param connection the {@link dev.ariadne.sim.world.Activity#id} of the connection
     * @param position the offset in the client's stream, or {@link Long#MAX_VALUE} if the client waits for each response
     * @param text the request with its values, which a report shortens
     * @param data the complete request with all of its parameters
     */
    record Request(
            long connection,
            long position,
            long receivedAt,
            String text,
            String result,
            String data,
            boolean hasWritten) {}
}
