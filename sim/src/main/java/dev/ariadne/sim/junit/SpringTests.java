package dev.ariadne.sim.junit;

import com.google.common.base.Throwables;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.library.Spring;
import dev.ariadne.sim.text.Console;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognizes the tests of Spring's TestContext framework. Their context opens connections and starts threads, so it must start on a machine. */
final class SpringTests {
    private SpringTests() {}

    static boolean contain(TestShape test) {
        return test.hasExtension(Spring.JUPITER_EXTENSION);
    }

    /** Returns the error to report if a context has failed to start because no machine offers one of its servers. */
    static Optional<BadSettingException> findMissingServer(Class<?> test, @Nullable Throwable failure) {
        if (failure == null || !Spring.isFailureOfContext(failure)) {
            return Optional.empty();
        }
        return Throwables.getCausalChain(failure).stream()
                .filter(cause -> cause.getCause() instanceof ConnectException
                        || cause.getCause() instanceof UnknownHostException)
                .findFirst()
                .map(
                        cause -> new BadSettingException(
                                test.getName()
                                        + ": the Spring context starts before the test method, and connects to a server outside the simulation ("
                                        + String.valueOf(cause.getMessage()).replaceFirst("(?s)\\.( .*)?$", "") + ": "
                                        + cause.getCause()
                                        + "). A simulated test never reaches a real server. Add the server with"
                                        + " Postgres.on, Redis.on or Kafka.on in a @BeforeAll method of an @OnMachine class, or with a @SimulatedServer field."));
    }

    /** Handles a test whose context JUnit would also start outside the simulation, because a condition or a source of arguments needs an instance. */
    static void objectToOuterContext(Class<?> test, boolean isSimTest) {
        String text = test.getName()
                + ": Spring's context would also start outside the simulation, where it can reach real servers."
                + " Make the conditions and the sources of arguments static, and remove @TestInstance(PER_CLASS).";
        if (isSimTest) {
            throw new BadSettingException(text);
        }
        Console.printError(text);
    }
}
