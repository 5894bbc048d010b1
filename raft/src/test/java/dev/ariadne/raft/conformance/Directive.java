package dev.ariadne.raft.conformance;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Optional;

/**
 * One step of a data file.
 *
 * @param position the file and line, as in {@code prevote.txt:12}
 * @param input the lines between the first line and {@code ----}, without surrounding whitespace
 * @param expected the expected output; either empty or ending with a newline
 */
record Directive(String position, String command, List<Argument> arguments, String input, String expected) {
    /**
     * An argument of the command.
     *
     * @param values empty for {@code key}, one value for {@code key=value}, and any number for {@code key=(v1,v2)}
     */
    record Argument(String key, List<String> values) {}

    /** Returns the values of the argument with this key, if there is one. */
    Optional<List<String>> values(String key) {
        return arguments.stream()
                .filter(argument -> argument.key().equals(key))
                .findFirst()
                .map(Argument::values);
    }

    /** The single value of the argument with this key, or the default if there is no such argument. */
    String value(String key, String otherwise) {
        List<String> values = values(key).orElse(List.of(otherwise));
        checkArgument(values.size() == 1, "%s: one value expected in %s, not %s", position, key, values);
        return Iterables.getOnlyElement(values);
    }
}
