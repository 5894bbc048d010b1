package dev.ariadne.sim.check;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.check.Evidence.Kind;
import dev.ariadne.sim.hook.Attachments;
import dev.ariadne.sim.hook.thread.AssertionHooks;
import dev.ariadne.sim.world.Frames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives evidence from the actual and the expected value of a user's assertion.
 *
 * <p>JUnit and AssertJ put both values into an {@code AssertionFailedError}. This class reads their printed forms, because AssertJ keeps nothing else,
 * and because the objects may have changed since the assertion. For the assertions whose errors have no values, {@link AssertionHooks} has the numbers.
 */
final class ComparedValues {
    /** Matches a printed collection, map or record. The groups are the name of its type, if any, and its members. */
    private static final Pattern COMPOSITE = Pattern.compile("([\\w.$]*)[\\[{(](.*)[\\]})]", Pattern.DOTALL);

    private static final Pattern FIELD = Pattern.compile("(\\w+)=(.*)", Pattern.DOTALL);

    /** AssertJ quotes strings, and adds a suffix to a long or a float. */
    private static final Pattern DECORATION = Pattern.compile("^\"|\"$|(?<=\\d)[Lf]$");

    private ComparedValues() {}

    static Evidence evidenceOf(Throwable thrown) {
        if (Agent.isInstalled() && Attachments.get(thrown) instanceof AssertionHooks.Numbers numbers) {
            // A number that equals the lower limit has failed because that limit is exclusive.
            return Evidence.of(numbers.actual > numbers.expected ? Direction.HIGHER : Direction.LOWER);
        }
        return printed(thrown, "getActual")
                .flatMap(actual -> printed(thrown, "getExpected").map(expected -> compare(actual, expected)))
                .orElse(Evidence.NONE);
    }

    /** This uses reflection, because only tests have opentest4j. */
    private static Optional<String> printed(Throwable thrown, String getter) {
        try {
            Object wrapper = Frames.isA(thrown, "org.opentest4j.AssertionFailedError")
                    ? thrown.getClass().getMethod(getter).invoke(thrown)
                    : null;
            return wrapper == null
                    ? Optional.empty()
                    : Optional.of(String.valueOf(wrapper.getClass()
                            .getMethod("getStringRepresentation")
                            .invoke(wrapper)));
        } catch (ReflectiveOperationException inaccessible) {
            return Optional.empty();
        }
    }

    private static Evidence compare(String printedActual, String printedExpected) {
        String actual = DECORATION.matcher(printedActual).replaceAll("");
        String expected = DECORATION.matcher(printedExpected).replaceAll("");
        Matcher ofActual = COMPOSITE.matcher(actual);
        Matcher ofExpected = COMPOSITE.matcher(expected);
        if (actual.isEmpty() || actual.equals("null") || actual.equals("Optional.empty")) {
            return Evidence.of(Direction.MISSING);
        } else if (!ofActual.matches() || !ofExpected.matches()) {
            return evidenceOf(Direction.ofValues(actual, expected));
        }
        List<String> found = membersOf(ofActual.group(2));
        List<String> wanted = membersOf(ofExpected.group(2));
        // The keys of a map are values, whereas the fields of a named type are the same in every run.
        boolean hasFields = !ofExpected.group(1).isEmpty() && found.size() == wanted.size();
        return hasFields ? compareFields(found, wanted) : evidenceOf(Direction.ofCounts(found.size(), wanted.size()));
    }

    /** Describes only the first field that differs, because the other ones often follow from it. */
    private static Evidence compareFields(List<String> found, List<String> wanted) {
        for (int index = 0; index < found.size(); index++) {
            if (!found.get(index).equals(wanted.get(index))) {
                Matcher actual = FIELD.matcher(found.get(index));
                Matcher expected = FIELD.matcher(wanted.get(index));
                return actual.matches() && expected.matches()
                        ? Evidence.of(Kind.COLUMN, expected.group(1)).and(compare(actual.group(2), expected.group(2)))
                        : compare(found.get(index), wanted.get(index));
            }
        }
        return Evidence.NONE;
    }

    private static Evidence evidenceOf(Direction direction) {
        return direction == Direction.OTHER ? Evidence.NONE : Evidence.of(direction);
    }

    /** Splits a text at the commas that are outside of all brackets and quotes. */
    private static List<String> membersOf(String text) {
        List<String> members = new ArrayList<>();
        int depth = 0;
        int start = 0;
        boolean isQuoted = false;
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if (next == '"') {
                isQuoted = !isQuoted;
            } else if (!isQuoted && "[{(".indexOf(next) >= 0) {
                depth++;
            } else if (!isQuoted && "]})".indexOf(next) >= 0) {
                depth--;
            } else if (!isQuoted && depth == 0 && next == ',') {
                members.add(text.substring(start, index).strip());
                start = index + 1;
            }
        }
        if (!text.isBlank()) {
            members.add(text.substring(start).strip());
        }
        return members;
    }
}
