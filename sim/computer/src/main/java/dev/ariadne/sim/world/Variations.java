package dev.ariadne.sim.world;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The {@linkplain Variation variations} of one run.
 *
 * <p>The seed of a <em>varied run</em> selects most of the variations. The plan of the finished run has a knob for each variation that has had an effect.
 * A plan without that knob gets the regular behaviour, so a shrinker resets a variation by removing its knob.
 */
@Internal
public final class Variations {
    private final Set<Variation> selected = EnumSet.noneOf(Variation.class);
    private final Set<Variation> used = EnumSet.noneOf(Variation.class);
    private final Map<Variation, String> examples = new EnumMap<>(Variation.class);
    private final Consumer<Variation> onFirstUse;

    static Variations none() {
        return new Variations(List.of(), variation -> {});
    }

    /** @param onFirstUse adds the variation's knob to the run's plan */
    public Variations(List<Variation> selected, Consumer<Variation> onFirstUse) {
        this.selected.addAll(selected);
        this.onFirstUse = onFirstUse;
    }

    /** Returns whether the run has a variation, and adds it to the run's plan. Call this only where the result makes a difference. */
    public boolean use(Variation variation) {
        boolean isSelected = selected.contains(variation);
        if (isSelected && used.add(variation)) {
            onFirstUse.accept(variation);
        }
        return isSelected;
    }

    /** Records the latest effect of a variation for a report, for example "/data was listed as c, a, b". */
    public void recordExample(Variation variation, String example) {
        examples.put(variation, example);
    }

    public Optional<String> exampleOf(Variation variation) {
        return Optional.ofNullable(examples.get(variation));
    }
}
