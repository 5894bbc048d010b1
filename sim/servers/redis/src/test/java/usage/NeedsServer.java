package usage;

import dev.ariadne.sim.redis.Redis;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Marks tests that start a real server. They are skipped if none is installed, unless {@code -Dservers.required} is set. They are outside
 * Ariadne's packages, so that machines load them as they load a user's tests.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("live")
@EnabledIf(value = "usage.NeedsServer$Condition#holds", disabledReason = "neither Redis nor Valkey is installed")
@interface NeedsServer {
    final class Condition {
        private Condition() {}

        static boolean holds() {
            return Boolean.getBoolean("servers.required")
                    || Redis.whyUnavailable().isEmpty();
        }
    }
}
