package dev.ariadne.sim.suite.requests;

import java.util.List;

/**
 * A write request that a test has sent.
 *
 * @param writes the different statements with which the service has written
 */
public record Call(CallId id, Obstacle obstacle, List<String> writes) {
    /** Replaces the endpoint of a call that matches no mapping. */
    public static final String WITHOUT_HANDLER = "Requests without a handler";

    /** Says why a call cannot be replayed. If the calls of an endpoint have several obstacles, the summary names the first one. */
    public enum Obstacle {
        NONE(""),
        MOCKED("Its test uses mocks instead of a database."),
        NO_DATA_SOURCE("The application context of its test has no data source."),
        MULTIPART("Multipart requests are not replayed."),
        INTERCEPTED("An interceptor stops the request before it reaches the handler."),
        NO_HANDLER("The dispatcher rejects them."),
        REJECTED("The service rejects its calls in the tests.");

        public final String reason;

        Obstacle(String reason) {
            this.reason = reason;
        }
    }
}
