package dev.ariadne.sim.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.ariadne.sim.text.KnownValues.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Gives each hidden text its own mask, so that a report still shows which values are equal.
 *
 * <p>The value of a setting gets the name of that setting, which is the same in a replay. Other texts get numbers in the order of their first use. A hash
 * of the text would also survive a replay, but it would let a reader test guesses.
 */
final class Masks {
    static final String STARS = "***";
    static final Pattern MASK = Pattern.compile("\\*{3}[\\w.#-]+\\*{3}");

    /** The keys are fingerprints, because a hidden text can be long. */
    private final Map<Long, String> assigned = new LinkedHashMap<>();

    private final Map<String, Integer> lastNumbers = new LinkedHashMap<>();

    /** @param source the value of which the text is a form or a part */
    synchronized String of(String hidden, Value source) {
        return assigned.computeIfAbsent(
                Hashing.farmHashFingerprint64().hashString(hidden, UTF_8).asLong(),
                any -> STARS
                        + newLabel(source.setting().replaceAll("[^\\w.-]", "_"), hidden.equals(source.text()))
                        + STARS);
    }

    /** An encoded form, a part, or a second value of a setting has a number after the name. */
    private String newLabel(String setting, boolean isWholeValue) {
        if (!setting.isEmpty() && isWholeValue && lastNumbers.putIfAbsent(setting, 0) == null) {
            return setting;
        }
        String prefix = setting.isEmpty() ? "" : setting + "#";
        return prefix + lastNumbers.merge(prefix, 1, Integer::sum);
    }
}
