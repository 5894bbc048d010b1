package dev.ariadne.sim.harness;

import dev.ariadne.sim.harness.Excerpt.Line;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The point at which two runs of one seed begin to differ. If neither run has a next line, only their verdicts differ.
 *
 * @param common the lines before that point
 * @param first the next line of the first run, or null if that run ends there
 * @param second the next line of the second run, or null if that run ends there
 */
@Internal
public record Divergence(
        List<Line> common, @Nullable Line first, @Nullable Line second) {
    public Divergence {
        common = List.copyOf(common);
    }

    static Divergence of(Excerpt one, Excerpt other, boolean isDetailed) {
        int at = one.common(other, isDetailed);
        return new Divergence(
                one.lines().subList(0, at),
                at < one.lines().size() ? one.lines().get(at) : null,
                at < other.lines().size() ? other.lines().get(at) : null);
    }

    /** Returns the next line of the first run, or that of the second run if the first has ended. Returns null if both runs have ended. */
    public @Nullable Line either() {
        return first == null ? second : first;
    }
}
