package postgres;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Marks a test of behaviour that only the fallback mode has. {@code .ci/checks/servers} also runs the unmarked tests in that mode. */
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(InFallback.Switch.class)
@interface InFallback {
    String PROPERTY = "sim.servers.fallback";

    final class Switch implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            if (System.setProperty(PROPERTY, "true") == null) {
                AutoCloseable reset = () -> System.clearProperty(PROPERTY);
                context.getStore(ExtensionContext.Namespace.GLOBAL).put(this, reset);
            }
        }
    }
}
