package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import dev.ariadne.sim.world.Draws;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parameters of a situation. A situation declares each parameter once, and gets either a random value or the value in a plan line. */
final class Parameters {
    private static final int NUMBER_MAX = 60_000;

    private final Map<String, String> given;
    private final Map<String, String> used = new LinkedHashMap<>();
    private final @Nullable Draws draws;

    /**
     * @param text parameters of the form {@code name=value}, separated by spaces
     * @param draws generates the parameters that the text omits; null if the text must be complete
     */
    Parameters(String text, @Nullable Draws draws) {
        given = Splitter.on(' ').omitEmptyStrings().withKeyValueSeparator('=').split(text);
        this.draws = draws;
    }

    /** Returns a number. A random one lies in the given range, and is as likely to be in each order of magnitude. */
    int number(String name, int low, int high) {
        String text = given.containsKey(name) || draws == null
                ? given(name)
                : Long.toString(Math.round(low * StrictMath.pow((double) high / low, draws.nextDouble())));
        Integer number = Ints.tryParse(text);
        if (number == null || number < 1 || number > NUMBER_MAX) {
            throw new IllegalArgumentException(
                    name + " must be a whole number between 1 and " + NUMBER_MAX + ", not '" + text + "'");
        }
        used.put(name, text);
        return number;
    }

    /** Returns any constant of an enum. A random one is among the given constants, which may repeat to give them more weight. */
    <E extends Enum<E>> E choice(String name, List<E> random) {
        String text =
                given.containsKey(name) || draws == null ? given(name) : word(random.get(draws.nextInt(random.size())));
        used.put(name, text);
        return constant(name, random.get(0).getDeclaringClass(), text);
    }

    <E extends Enum<E>> E choice(String name, Class<E> type) {
        return choice(name, List.of(type.getEnumConstants()));
    }

    /** Returns a constant that a plan line may omit. It is also the random value if there are no constants to choose from. */
    <E extends Enum<E>> E optional(String name, E usual, List<E> random) {
        if (given.containsKey(name)) {
            return choice(name, List.of(usual));
        }
        return draws == null || random.isEmpty() ? usual : choice(name, random);
    }

    private String given(String name) {
        String text = given.get(name);
        if (text == null) {
            throw new IllegalArgumentException("the parameter " + name + " is missing");
        }
        return text;
    }

    /** Returns the parameters that the situation has declared, and rejects any others. */
    String toText() {
        for (String name : given.keySet()) {
            checkArgument(used.containsKey(name), "unknown parameter '%s'; the parameters are %s", name, used.keySet());
        }
        return used.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** Returns the name of a constant in plans and statistics. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static <E extends Enum<E>> E constant(String name, Class<E> type, String text) {
        List<E> constants = List.of(type.getEnumConstants());
        List<String> words = constants.stream().map(Parameters::word).toList();
        checkArgument(words.contains(text), "%s must be one of %s, not '%s'", name, words, text);
        return constants.get(words.indexOf(text));
    }
}
