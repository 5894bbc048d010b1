package dev.ariadne.checker.transaction.model;

import com.google.common.collect.ImmutableSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The isolation levels that a database may guarantee, weakest first: no model implies a later one. The names and
 * implications are those of Elle, which follows Adya (1999), Cerone, Bernardi and Gotsman (2015) and Bailis et al.
 * (2013).
 */
public enum ConsistencyModel {
    READ_UNCOMMITTED,
    READ_COMMITTED(READ_UNCOMMITTED),
    CURSOR_STABILITY(READ_COMMITTED),
    MONOTONIC_ATOMIC_VIEW(READ_COMMITTED),
    MONOTONIC_VIEW(READ_COMMITTED),
    MONOTONIC_SNAPSHOT_READ(READ_COMMITTED),
    CONSISTENT_VIEW(CURSOR_STABILITY, MONOTONIC_VIEW),
    FORWARD_CONSISTENT_VIEW(CONSISTENT_VIEW),
    UPDATE_SERIALIZABLE(FORWARD_CONSISTENT_VIEW),
    REPEATABLE_READ(CURSOR_STABILITY, MONOTONIC_ATOMIC_VIEW),
    READ_ATOMIC(MONOTONIC_ATOMIC_VIEW),
    UPDATE_ATOMIC(READ_ATOMIC),
    CAUSAL_CERONE(READ_ATOMIC),
    PARALLEL_SNAPSHOT_ISOLATION(CAUSAL_CERONE, UPDATE_ATOMIC),
    PREFIX(CAUSAL_CERONE),
    SNAPSHOT_ISOLATION(
            FORWARD_CONSISTENT_VIEW,
            MONOTONIC_ATOMIC_VIEW,
            MONOTONIC_SNAPSHOT_READ,
            PARALLEL_SNAPSHOT_ISOLATION,
            PREFIX),
    VIEW_SERIALIZABLE,
    SERIALIZABLE(REPEATABLE_READ, UPDATE_SERIALIZABLE, SNAPSHOT_ISOLATION, VIEW_SERIALIZABLE),
    STRONG_SESSION_READ_UNCOMMITTED(READ_UNCOMMITTED),
    STRONG_SESSION_READ_COMMITTED(READ_COMMITTED, STRONG_SESSION_READ_UNCOMMITTED),
    /** Each session sees its own earlier reads and writes, and everything on which those depend. */
    CAUSAL(READ_ATOMIC),
    STRONG_SESSION_SNAPSHOT_ISOLATION(SNAPSHOT_ISOLATION, STRONG_SESSION_READ_COMMITTED, CAUSAL),
    STRONG_SESSION_SERIALIZABLE(SERIALIZABLE, STRONG_SESSION_SNAPSHOT_ISOLATION),
    STRONG_READ_UNCOMMITTED(STRONG_SESSION_READ_UNCOMMITTED),
    STRONG_READ_COMMITTED(STRONG_SESSION_READ_COMMITTED, STRONG_READ_UNCOMMITTED),
    STRONG_SNAPSHOT_ISOLATION(STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_READ_COMMITTED),
    STRICT_SERIALIZABLE(STRONG_SESSION_SERIALIZABLE, STRONG_SNAPSHOT_ISOLATION);

    /** The models that the checker decides exactly from a history. A verdict names the strongest of these that hold. */
    public static final List<ConsistencyModel> DECIDED = List.of(
            READ_UNCOMMITTED,
            READ_COMMITTED,
            READ_ATOMIC,
            CAUSAL,
            PREFIX,
            SNAPSHOT_ISOLATION,
            SERIALIZABLE,
            STRONG_SESSION_SNAPSHOT_ISOLATION,
            STRONG_SNAPSHOT_ISOLATION,
            STRONG_SESSION_SERIALIZABLE,
            STRICT_SERIALIZABLE);

    private static final List<ConsistencyModel> ALL = List.of(values());

    /** All other models that this one implies. */
    private final ImmutableSet<ConsistencyModel> implied;

    /** Creates a model that implies the given ones, transitively. */
    ConsistencyModel(ConsistencyModel... weaker) {
        ImmutableSet.Builder<ConsistencyModel> all = ImmutableSet.builder();
        for (ConsistencyModel model : weaker) {
            all.add(model).addAll(model.implied);
        }
        implied = all.build();
    }

    /** Returns the model's name, such as {@code snapshot-isolation}. */
    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the model with the given name, or with an alias from the literature or from Elle. */
    public static ConsistencyModel named(String name) {
        String title = ALIASES.getOrDefault(name.toLowerCase(Locale.ROOT).replace('_', '-'), name);
        for (ConsistencyModel model : ALL) {
            if (model.title().equals(title.toLowerCase(Locale.ROOT).replace('_', '-'))) {
                return model;
            }
        }
        throw new IllegalArgumentException("no consistency model '" + name + "'; there are "
                + String.join(", ", ALL.stream().map(ConsistencyModel::title).toList()));
    }

    private static final Map<String, String> ALIASES = Map.ofEntries(
            Map.entry("strong-serializable", "strict-serializable"),
            Map.entry("conflict-serializable", "serializable"),
            Map.entry("pl-1", "read-uncommitted"),
            Map.entry("pl-2", "read-committed"),
            Map.entry("pl-2l", "monotonic-view"),
            Map.entry("pl-2+", "consistent-view"),
            Map.entry("pl-cs", "cursor-stability"),
            Map.entry("pl-msr", "monotonic-snapshot-read"),
            Map.entry("pl-fcv", "forward-consistent-view"),
            Map.entry("pl-2.99", "repeatable-read"),
            Map.entry("pl-si", "snapshot-isolation"),
            Map.entry("pl-3u", "update-serializable"),
            Map.entry("pl-3", "serializable"),
            Map.entry("pl-ss", "strict-serializable"),
            Map.entry("strong-session-pl-1", "strong-session-read-uncommitted"),
            Map.entry("strong-session-pl-2", "strong-session-read-committed"),
            Map.entry("strong-pl-1", "strong-read-uncommitted"),
            Map.entry("strong-pl-2", "strong-read-committed"));

    /** Returns whether every history that satisfies this model also satisfies the other. A model implies itself. */
    public boolean implies(ConsistencyModel other) {
        return this == other || implied.contains(other);
    }

    /**
     * Returns the given models and every model that implies one of them. A history that violates all the given models
     * also violates all the returned models.
     */
    public static Set<ConsistencyModel> above(Collection<ConsistencyModel> broken) {
        Set<ConsistencyModel> above = EnumSet.noneOf(ConsistencyModel.class);
        for (ConsistencyModel weak : broken) {
            for (ConsistencyModel model : ALL) {
                if (model.implies(weak)) {
                    above.add(model);
                }
            }
        }
        return above;
    }

    /** Returns each of the given models that is not implied by another given model. */
    public static Set<ConsistencyModel> strongest(Collection<ConsistencyModel> models) {
        return unsurpassed(models, (model, other) -> other.implies(model));
    }

    /** Returns each of the given models that does not imply another given model. */
    public static Set<ConsistencyModel> weakest(Collection<ConsistencyModel> models) {
        return unsurpassed(models, ConsistencyModel::implies);
    }

    private static Set<ConsistencyModel> unsurpassed(
            Collection<ConsistencyModel> models, BiPredicate<ConsistencyModel, ConsistencyModel> yieldsTo) {
        Set<ConsistencyModel> kept = EnumSet.noneOf(ConsistencyModel.class);
        kept.addAll(models);
        kept.removeIf(model -> models.stream().anyMatch(other -> other != model && yieldsTo.test(model, other)));
        return kept;
    }
}
