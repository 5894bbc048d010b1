package dev.ariadne.sim.suite;

import com.google.common.base.Throwables;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the failures of tests that need a server outside the simulation. Such a test is never repeated on the real JVM. */
final class OutsideServers {
    private OutsideServers() {}

    /** Describes the server whose absence caused a failure. */
    static Optional<String> neededBy(Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (Stream.of(cause.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().startsWith("org.testcontainers."))) {
                return Optional.of("a container, which a machine cannot start");
            }
            if (cause instanceof ConnectException
                    || cause instanceof UnknownHostException
                    || cause instanceof NoRouteToHostException) {
                return Optional.of("a server that is not part of the simulation (" + cause + ")");
            }
        }
        return Optional.empty();
    }
}
