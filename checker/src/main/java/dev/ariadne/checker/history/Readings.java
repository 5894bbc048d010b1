package dev.ariadne.checker.history;

import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The plausible readings of a file. There are two if an operation that counts as indeterminate may have succeeded or
 * failed, because an indeterminate operation can hide a violation.
 *
 * @param usual the reading that the public readers return
 * @param strict the reading in which those operations have that outcome, or null if the file has no such operation
 * @param warning the warning about the first unclear record, or null if all records are clear. The text begins with the
 *     position of that record in the file.
 */
@Internal
public record Readings(
        Recording usual, @Nullable Strict strict, @Nullable String warning) {
    /**
     * The stricter reading.
     *
     * @param doubt names the line and the member of the first record that this reading changes
     * @param addsSuccesses whether this reading has further successes, and not only further failures
     * @param isProbable whether the usual reading has no successful read or no successful update, although a read has
     *     returned a written value; the file then probably has an unknown spelling of success
     */
    public record Strict(Recording recording, String doubt, boolean addsSuccesses, boolean isProbable) {}

    /** Applies a conversion to both readings. */
    public Readings map(UnaryOperator<Recording> conversion) {
        return new Readings(
                conversion.apply(usual),
                strict == null
                        ? null
                        : new Strict(
                                conversion.apply(strict.recording),
                                strict.doubt,
                                strict.addsSuccesses,
                                strict.isProbable),
                warning);
    }
}
