package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.text.Secrets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The texts from which a {@link FindingId} is computed. They are not masked, because an ID must not depend on the secrets that a JVM knows.
 *
 * @param check the title of the failed check
 * @param place the statement that has failed, or an empty string if the check belongs to no statement
 * @param evidence the wording of the failure and the text of its {@link Evidence}
 * @param origins the statements that have opened the leaked resources, sorted
 * @param message the failure's whole message, which is neither hashed nor stored
 */
public record Facts(String check, String place, String evidence, List<String> origins, String message) {
    private static final String WITHHELD = "***";

    public Facts {
        origins = List.copyOf(origins);
    }

    String wholeEvidence() {
        return evidence + origins.stream().map(origin -> "\nORIGIN=" + origin).collect(Collectors.joining());
    }

    /** Returns the facts that may be written to a file. The wording of a message can have a part of a secret, which no mask recognizes. */
    public Facts masked() {
        boolean mayHaveSecret = !Secrets.mask(message).equals(message);
        return new Facts(
                Secrets.mask(check),
                mayHaveSecret ? WITHHELD : Secrets.mask(place),
                mayHaveSecret ? WITHHELD : Secrets.mask(evidence),
                origins.stream().map(Secrets::mask).toList(),
                "");
    }
}
