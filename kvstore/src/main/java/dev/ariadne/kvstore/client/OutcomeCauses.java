package dev.ariadne.kvstore.client;

import com.google.common.collect.MapMaker;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Stores the values of {@link Outcome#cause}, by the identity of the outcome. The cause is not a component of the
 * records, because programs compare outcomes and match them with record patterns.
 */
@Internal
public final class OutcomeCauses {
    private static final Map<Outcome, IOException> CAUSES =
            new MapMaker().weakKeys().makeMap();

    private OutcomeCauses() {}

    public static void attach(Outcome outcome, IOException cause) {
        CAUSES.put(outcome, cause);
    }

    static Optional<IOException> of(Outcome outcome) {
        return Optional.ofNullable(CAUSES.get(outcome));
    }
}
