package dev.ariadne.sim.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Collects the gaps of a run, and the notes that may help to explain its failure. Neither affects the run's result or its hash. */
@Internal
public final class Remarks {
    private static final Pattern NUMBERS = Pattern.compile("@\\p{XDigit}+|\\d+");

    private final Map<String, Gap> gaps = new LinkedHashMap<>();
    private final Map<String, String> notes = new LinkedHashMap<>();

    /** Adds a note for the report of a failure, unless an earlier note differs only in its numbers. */
    public void note(String text) {
        notes.putIfAbsent(keyOf(text), text);
    }

    /** Records a limit of this run. A passing run lists it under "Not checked", and the report of a failing run has it as a note. */
    public void limit(String text) {
        note(text);
        add(new Gap(Gap.Kind.LIMIT, keyOf(text), text));
    }

    public void add(Gap gap) {
        gaps.merge(gap.key(), gap, Gap::plus);
    }

    private static String keyOf(String text) {
        return NUMBERS.matcher(text.lines().findFirst().orElse("")).replaceAll("#");
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps.values());
    }

    public List<String> notes() {
        return List.copyOf(notes.values());
    }
}
