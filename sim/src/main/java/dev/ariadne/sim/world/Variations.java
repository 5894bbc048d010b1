package dev.ariadne.sim.world;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The {@linkplain Variation variations} of one run.
 *
 * <p>The search marks a <em>varied run</em> with {@link #BY_SEED}, and its seed then selects most of the variations. The plan of the finished run has a
 * knob for each variation that has had an effect. A plan without that knob gets the regular behaviour, so the plans of earlier releases keep their
 * runs, and a shrinker resets a variation by removing its knob.
 */
@Internal
public final class Variations {
    public static final String KNOB = "vary";

    /** The knob of a run whose seed selects the variations. */
    public static final ImmutableMap<String, String> BY_SEED = ImmutableMap.of(KNOB, "by-seed");

    /** Says whether a fault or another thread can intervene between the system calls of one operation of the JDK. */
    public static final String SYSTEM_CALLS_KNOB = "system-calls";

    /** If every varied run had all variations, a failure that one of them causes would hide the failures that need another one. */
    private static final double PROBABILITY = 0.75;

    private final Set<Variation> selected = EnumSet.noneOf(Variation.class);
    private final Set<Variation> used = EnumSet.noneOf(Variation.class);
    private final Map<Variation, String> examples = new EnumMap<>(Variation.class);
    private final BiConsumer<String, String> saveKnob;
    private final boolean separatesSystemCalls;
    private boolean hasSeparatedCalls;

    static Variations none() {
        return new Variations(0, ImmutableMap.of(), /* hasCurrentDefaults= */ false, (name, value) -> {});
    }

    /**
     * @param hasCurrentDefaults false for the replay of a plan
     * @throws IllegalArgumentException if a knob has an invalid value
     */
    public Variations(
            long seed, Map<String, String> knobs, boolean hasCurrentDefaults, BiConsumer<String, String> saveKnob) {
        this.saveKnob = saveKnob;
        separatesSystemCalls = isOn(knobs, SYSTEM_CALLS_KNOB, hasCurrentDefaults);
        for (Variation variation : Variation.values()) {
            boolean bySeed =
                    knobs.containsKey(KNOB) && Draws.of(seed, variation.knob).chance(PROBABILITY);
            if (isOn(knobs, variation.knob, bySeed)) {
                selected.add(variation);
            }
        }
    }

    private static boolean isOn(Map<String, String> knobs, String knob, boolean byDefault) {
        String value = knobs.get(knob);
        checkArgument(
                value == null || value.matches("true|false"),
                "The knob %s must be true or false, but is '%s'.",
                knob,
                value);
        return value == null ? byDefault : Boolean.parseBoolean(value);
    }

    public static boolean isKnob(String name) {
        return name.equals(KNOB) || name.startsWith(KNOB + ".");
    }

    /** Returns the variations that the knobs of a finished run name. */
    public static List<Variation> in(Map<String, String> knobs) {
        return Arrays.stream(Variation.values())
                .filter(variation -> Boolean.parseBoolean(knobs.get(variation.knob)))
                .toList();
    }

    /** Returns whether the run has a variation, and adds it to the run's plan. Call this only where the result makes a difference. */
    public boolean use(Variation variation) {
        boolean isSelected = selected.contains(variation);
        if (isSelected && used.add(variation)) {
            saveKnob.accept(variation.knob, "true");
        }
        return isSelected;
    }

    /**
     * Returns whether an operation of the JDK consists of its real system calls. All real computers agree on them, so this is true in every new run. Call
     * this only where the result makes a difference.
     */
    public boolean separateSystemCalls() {
        if (separatesSystemCalls && !hasSeparatedCalls) {
            hasSeparatedCalls = true;
            saveKnob.accept(SYSTEM_CALLS_KNOB, "true");
        }
        return separatesSystemCalls;
    }

    /** Records the latest effect of a variation for a report, for example "/data was listed as c, a, b". */
    public void recordExample(Variation variation, String example) {
        examples.put(variation, example);
    }

    public Optional<String> exampleOf(Variation variation) {
        return Optional.ofNullable(examples.get(variation));
    }
}
