package dev.ariadne.sim.suite.requests;

import java.util.List;

/**
 * A write request that a test has sent.
 *
 * @param writes the different statements with which the service has written
 */
public record Call(CallId id, Obstacle obstacle, List<String> writes) {
    /** Says why a call cannot be replayed. If the calls of an endpoint have several obstacles, the summary names the first one. */
    public enum Obstacle {
        NONE(""),
        ROLLED_BACK("Its test rolls back its transaction."),
        MULTIPART("Multipart requests are not replayed."),
        NO_WRITE("Its calls commit no write through a data source, in the thread of the request."),
        REJECTED("The service rejects its calls in the tests.");

        public final String reason;

        Obstacle(String reason) {
            this.reason = reason;
        }
    }
}
