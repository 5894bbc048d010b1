package postgres;

import dev.ariadne.sim.postgres.Postgres;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Marks tests that need the real server. They are skipped without it, unless {@code -Dservers.required=true} is given, as it is in CI. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("live")
@ExtendWith(NeedsPostgres.Condition.class)
@interface NeedsPostgres {
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            String reason = Postgres.whyUnavailable().orElse(null);
            if (reason == null) {
                return ConditionEvaluationResult.enabled("PostgreSQL is available");
            } else if (Boolean.getBoolean("servers.required")) {
                throw new IllegalStateException(reason);
            }
            System.out.println(context.getDisplayName() + " is skipped: " + reason);
            return ConditionEvaluationResult.disabled(reason);
        }
    }
}
