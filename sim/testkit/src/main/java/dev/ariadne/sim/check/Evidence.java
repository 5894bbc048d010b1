package dev.ariadne.sim.check;

import com.google.common.collect.ImmutableList;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.Attachments;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The facts that separate a failure from the other bugs that fail the same check. A fact must be equal in all runs with one bug, so it is never a
 * count, a time or the ID of an operation.
 *
 * <p>Ariadne's own checks {@linkplain #attachTo attach} their evidence to their exceptions. The evidence of a user's assertion comes from its {@link
 * ComparedValues}. Any other failure has only its {@link Wording}.
 */
@Internal
public record Evidence(List<Fact> facts) {
    public static final Evidence NONE = new Evidence(List.of());

    /** The names of the constants are part of the IDs of findings. */
    public enum Kind {
        /** A request as the test declares it, with its placeholders, or the sender and the target of a retry storm. */
        REQUEST,
        STATUS,
        /** The part of a response that is wrong, such as a JSON pointer. */
        PART,
        /** The time of a final check, such as after a power loss. */
        PHASE,
        TABLE,
        /** A column of a table, or a field of an object. */
        COLUMN,
        DIRECTION,
        /** A wrong value that names a state, such as {@code refunded}. */
        STATE,
        /** A leaked file or the peer of a leaked socket, without the numbers in its name. */
        RESOURCE
    }

    public record Fact(Kind kind, String value) {}

    public Evidence {
        facts = ImmutableList.copyOf(facts);
    }

    public static Evidence of(Kind kind, Object value) {
        return new Evidence(List.of(new Fact(kind, value.toString())));
    }

    public static Evidence of(Direction direction) {
        return of(Kind.DIRECTION, direction);
    }

    /** Combines several pieces of evidence, regardless of their order and of repetitions. */
    public static Evidence ofAll(List<Evidence> pieces) {
        return pieces.stream()
                .distinct()
                .sorted(Comparator.comparing(Evidence::text))
                .reduce(NONE, Evidence::and);
    }

    public Evidence and(Kind kind, Object value) {
        return and(of(kind, value));
    }

    public Evidence and(Evidence more) {
        return new Evidence(
                ImmutableList.<Fact>builder().addAll(facts).addAll(more.facts).build());
    }

    /** Makes this the evidence of an exception, and of any alarm that has the exception as its cause. The run must have machines. */
    public <T extends Throwable> T attachTo(T thrown) {
        Attachments.put(thrown, this);
        return thrown;
    }

    /**
     * Returns the text from which a failure's ID is computed. The evidence of Ariadne's own checks replaces the wording. For a user's exception, the
     * wording remains, because the message may be the only description of the problem.
     */
    public static String identify(Throwable failure, String wording) {
        Optional<Evidence> own = attachedTo(failure);
        if (own.isPresent()) {
            return own.get().text();
        } else if (failure instanceof Alarm alarm && !alarm.isIdentified() && failure.getCause() != null) {
            return identify(failure.getCause(), wording);
        }
        Throwable root = Wording.rootOf(failure);
        return wording
                + attachedTo(root)
                        .orElseGet(() -> ComparedValues.evidenceOf(root))
                        .text();
    }

    private static Optional<Evidence> attachedTo(Throwable thrown) {
        return Agent.isInstalled() && Attachments.get(thrown) instanceof Evidence evidence
                ? Optional.of(evidence)
                : Optional.empty();
    }

    /** Users keep the hash of this text in their repositories, so its format must not change. */
    public String text() {
        return facts.stream().map(fact -> "\n" + fact.kind + "=" + fact.value).collect(Collectors.joining());
    }
}
