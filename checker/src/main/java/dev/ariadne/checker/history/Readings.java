package dev.ariadne.checker.history;

import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The plausible readings of a file. There are two if an operation that counts as indeterminate may have succeeded,
 * because an indeterminate operation can hide a violation.
 *
 * @param usual the reading that the public readers return
 * @param strict the reading in which those operations have succeeded, or null if the file has no such operation
 */
@Internal
public record Readings(Recording usual, @Nullable Strict strict) {
    /** The stricter reading. {@code doubt} names the line and the member of the first record that it changes. */
    public record Strict(Recording recording, String doubt) {}

    /** Applies a conversion to both readings. */
    public Readings map(UnaryOperator<Recording> conversion) {
        return new Readings(
                conversion.apply(usual),
                strict == null ? null : new Strict(conversion.apply(strict.recording), strict.doubt));
    }
}
