package dev.ariadne.sim.engine.cause;

import com.google.common.base.CharMatcher;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The values that a failure's message singles out as wrong, such as the ID of a missing or duplicated order.
 *
 * <p>An assertion about a collection usually prints all elements, so a value is not suspicious merely because the message contains it. Only the
 * elements in which the printed collections differ are disputed.
 */
@Internal
public final class DisputedValues {
    /** Matches a word that is specific enough to identify data, such as {@code order-17} or {@code 1-4}. */
    static final Pattern IDENTIFIER = Pattern.compile("(?=[\\w-]*\\d)\\w(?:[\\w-]{2,}|-)\\w");

    /** Shorter values, such as small numbers, occur in unrelated data too often. */
    private static final int LENGTH_MIN = 3;

    /** Bounds the work for a long message. */
    private static final int VALUES_MAX = 100;

    /** A text with more identifiers than this prints a whole state, such as the contents of a file, and singles out none of them. */
    private static final int PROSE_VALUES_MAX = 8;

    /** Matches the description that AssertJ puts before its message, such as {@code [charges]}. */
    private static final Pattern DESCRIPTION = Pattern.compile("^\\s*\\[[^\\],\\n]*]\\s");

    private final List<String> values;

    private final String relevantText;

    private DisputedValues(Stream<String> values, String relevantText) {
        this.relevantText = relevantText;
        this.values = values.filter(value -> value.length() >= LENGTH_MIN)
                .distinct()
                .limit(VALUES_MAX)
                .toList();
    }

    /** Returns the disputed values of a run's failure. The names of machines are not values. */
    public static DisputedValues of(Chronicle chronicle) {
        Optional<WrongData> wrong = wrongData(chronicle);
        if (wrong.isPresent()) {
            List<String> identifiers = wrong.get().identifiers();
            return new DisputedValues(identifiers.stream(), String.join("\n", identifiers));
        }
        Set<String> machines = new LinkedHashSet<>();
        chronicle.activities().stream()
                .mapToInt(Activity::machine)
                .distinct()
                .forEach(machine -> machines.add(chronicle.nameOf(machine)));
        String message =
                chronicle.violation().map(end -> end.failedCheck().detail()).orElse("");
        String detail = message.replaceFirst("(?s)\nLast log lines of .*", "");
        DisputedValues all = in(detail);
        return new DisputedValues(all.values.stream().filter(value -> !machines.contains(value)), all.relevantText);
    }

    /** Returns the difference with which the check of effects has failed a run. */
    public static Optional<WrongData> wrongData(Chronicle chronicle) {
        return chronicle
                .violation()
                .flatMap(end -> chronicle.attachments(WrongData.class).stream()
                        .filter(wrong -> wrong.detail().equals(end.failedCheck().detail()))
                        .findFirst());
    }

    public static DisputedValues in(String message) {
        List<Multiset<String>> collections = new ArrayList<>();
        String prose = extractCollections(DESCRIPTION.matcher(message).replaceFirst(""), collections);
        List<String> elements = difference(collections);
        return new DisputedValues(
                Stream.concat(
                        elements.stream().flatMap(element -> Stream.concat(Stream.of(element), identifiers(element))),
                        identifiers(prose).distinct().count() > PROSE_VALUES_MAX ? Stream.empty() : identifiers(prose)),
                collections.size() < 2 ? message : prose + "\n" + String.join("\n", elements));
    }

    private static Stream<String> identifiers(String text) {
        return IDENTIFIER.matcher(text).results().map(MatchResult::group);
    }

    /** Adds the elements of each outermost pair of square brackets to the list, and returns the remaining text. */
    private static String extractCollections(String text, List<Multiset<String>> collections) {
        StringBuilder prose = new StringBuilder();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (depth == 0 && c != '[') {
                prose.append(c);
            } else if (depth == 0) {
                collections.add(LinkedHashMultiset.create());
                prose.append(' ');
                depth = 1;
                start = i + 1;
            } else if (depth == 1 && (c == ',' || c == ']')) {
                String element = CharMatcher.anyOf("\"'")
                        .trimFrom(text.substring(start, i).strip());
                if (!element.isEmpty()) {
                    collections.get(collections.size() - 1).add(element);
                }
                start = i + 1;
                depth = c == ']' ? 0 : 1;
            } else if ("[({".indexOf(c) >= 0) {
                depth++;
            } else if (depth > 1 && "])}".indexOf(c) >= 0) {
                depth--;
            }
        }
        return prose.toString();
    }

    private static List<String> difference(List<Multiset<String>> collections) {
        if (collections.isEmpty()) {
            return List.of();
        }
        Multiset<String> first = collections.get(0);
        if (collections.size() == 1) { // for example, a collection of the wrong size
            return first.elementSet().stream()
                    .filter(element -> first.size() == 1 || first.count(element) > 1)
                    .toList();
        } else if (collections.size() > 2) { // the actual and the expected elements, followed by their differences
            return collections.stream().skip(2).flatMap(Multiset::stream).toList();
        }
        // Either the two collections should be equal, or the smaller one lists the offending elements of the other.
        Multiset<String> second = collections.get(1);
        Multiset<String> unmatched =
                Multisets.sum(Multisets.difference(first, second), Multisets.difference(second, first));
        return Stream.of(unmatched, first, second)
                .filter(candidate -> !candidate.isEmpty())
                .min(Comparator.comparingInt(Multiset::size))
                .<List<String>>map(List::copyOf)
                .orElse(List.of());
    }

    List<String> values() {
        return values;
    }

    /** Returns the message without the elements on which its collections agree. */
    String relevantText() {
        return relevantText;
    }

    /** Returns the first disputed value in the data that an activity sends, receives or writes. */
    public Optional<String> in(Activity activity) {
        return values.isEmpty() || activity.bytes() == 0 ? Optional.empty() : inData(Excerpts.payload(activity.text()));
    }

    /** Returns the first disputed value that the data contains, other than as part of a longer word or number. */
    public Optional<String> inData(String data) {
        String text = data.replace("\\n", " ").replace("\\r", " ");
        return values.stream().filter(value -> containsWord(text, value)).findFirst();
    }

    /** Returns whether the text contains the word, other than as part of a longer word or number. */
    static boolean containsWord(String text, String word) {
        for (int at = text.indexOf(word); at >= 0 && !word.isEmpty(); at = text.indexOf(word, at + 1)) {
            if (!isWordCharacter(text, at - 1) && !isWordCharacter(text, at + word.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWordCharacter(String text, int at) {
        return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at));
    }
}
