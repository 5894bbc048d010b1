package dev.ariadne.sim.check;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import dev.ariadne.sim.agent.bytecode.MethodLines;
import dev.ariadne.sim.world.Frames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Extracts the part of a failure that stays the same between the runs with one bug: the wording of its message, and the type and the method of its
 * root cause. If a word could be either a value or wording, it counts as wording, because an accepted bug must not cover another one.
 *
 * <p>The IDs of findings depend on the results of this class, and users keep those IDs in their accepted findings and in their plans. To separate more
 * bugs, add {@link Evidence} instead.
 */
@Internal
public final class Wording {
    /** One outage appears as a reset, a timeout or the end of a stream, depending on its timing. */
    private static final String IO_ERROR = "I/O error";

    private static final int CAUSES_MAX = 20;
    private static final int LINE_LENGTH_MAX = 2_000;
    private static final int WORDS_MAX = 30;

    /** AssertJ indents the lines with values, and continues its sentence on the other lines. */
    private static final Pattern CONTINUATION = Pattern.compile(" ?(Expect|Found|[a-z]).*");

    private static final Pattern DESCRIPTION = Pattern.compile("^\\[(.*?)]( |$)");
    private static final Pattern NUMBERS =
            Pattern.compile("expected: ?<?(-?\\d{1,18})L?>?\\s+but was: ?<?(-?\\d{1,18})L?>?(?!\\S)");
    private static final Pattern EXPECTED =
            Pattern.compile("expected:.*?but was: ?(?:[\"<]?\\p{Ll}{1,3}[\">]?$|\"(\\p{L}*)\")?");
    private static final Pattern COLLECTION = Pattern.compile("[\\[{]([^\\[\\]{},]*+)[^\\[\\]{}]*+(?:[\\]}]|$)");
    private static final Pattern QUOTED_VALUE = Pattern.compile("([\"'])(?![A-Z_]+\\1)[^\"'\\s]*\\1");

    /** Matches a plain or hyphenated word, a constant or a class name, but not a value such as {@code en_GB} or {@code a/b}. */
    private static final Pattern WORD = Pattern.compile(
            "(?<!\\S)[\"'(<]*+(?:[a-z]++\\.){0,9}(\\p{L}{2,}(?:['-]\\p{Ll}+)?|[A-Z_]{2,})\\p{Punct}*(?!\\S)");

    /** Such a class throws on behalf of its caller. */
    private static final Pattern VALIDATOR =
            Pattern.compile(".*\\.(Preconditions|Verify|Validate|Asserts?|Args|Intrinsics)");

    private Wording() {}

    public static String of(Throwable failure) {
        if (failure instanceof Alarm alarm && alarm.isIdentified()) {
            return alarm.identity;
        } else if (failure instanceof Alarm) {
            Throwable cause = failure.getCause();
            if (cause != null) {
                return of(cause);
            }
            return failure.getStackTrace().length == 0 ? ofFirstSentence(String.valueOf(failure.getMessage())) : "";
        }
        Throwable root = rootOf(failure);
        if (root instanceof AssertionError) {
            return wordingOf(root);
        }
        String ofRoot = isOutage(root)
                ? IO_ERROR
                : root.getClass().getSimpleName() + " in " + methodOf(root) + ": " + wordingOf(root);
        return failure instanceof AssertionError ? wordingOf(failure) + "; " + ofRoot : ofRoot;
    }

    public static Throwable rootOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .reduce(failure, (outer, cause) -> cause);
    }

    private static boolean isOutage(Throwable root) {
        return root instanceof IOException
                && !root.getClass().getName().contains("File")
                && Stream.of(root.getStackTrace()).limit(1).noneMatch(Frames::isOfUser);
    }

    /** Returns the innermost method outside the JDK, without the numbers that a compiler generates. */
    public static String methodOf(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> Frames.isOfUser(frame)
                        && !VALIDATOR.matcher(frame.getClassName()).matches())
                .findFirst()
                .map(frame -> MethodLines.withoutNumbers(frame.getClassName() + "." + frame.getMethodName()))
                .orElse("");
    }

    /** Suits the simulator's own messages, whose later sentences describe the state of the run. */
    public static String ofFirstSentence(String message) {
        return ofMessage(message.split("\\. |\\R", 2)[0]);
    }

    private static String wordingOf(Throwable thrown) {
        return ofMessage(Strings.nullToEmpty(thrown.getMessage()));
    }

    /** Returns the words of a message without its values. A list of sentences contributes its first sentence. */
    public static String ofMessage(String message) {
        List<String> lines = new ArrayList<>();
        for (String line : message.strip().lines().toList()) {
            if (lines.isEmpty() || CONTINUATION.matcher(line).matches()) {
                String start = Ascii.truncate(line, LINE_LENGTH_MAX, "");
                lines.add(withoutCollections(DESCRIPTION.matcher(start).replaceFirst("$1 ")));
            }
        }
        String text = String.join(" ", lines);
        String wording = QUOTED_VALUE
                .matcher(EXPECTED.matcher(text).replaceAll("was $1"))
                .replaceAll("");
        return WORD.matcher(wording)
                        .results()
                        .map(word -> word.group(1))
                        .distinct()
                        .limit(WORDS_MAX)
                        .collect(Collectors.joining(" "))
                + comparisonIn(text);
    }

    private static String withoutCollections(String line) {
        String text = line;
        for (Matcher found = COLLECTION.matcher(text); found.find(); found = COLLECTION.matcher(text)) {
            text = found.replaceAll(each -> each.group(1).strip().contains(" ") ? " $1" : "");
        }
        return text;
    }

    /** A count that is too low and one that is too high show different bugs, and so do two HTTP statuses. */
    private static String comparisonIn(String text) {
        Matcher numbers = NUMBERS.matcher(text);
        if (!numbers.find()) {
            return "";
        } else if (numbers.group(1).matches("20[0-4]") && numbers.group(2).matches("[45][0-2]\\d")) {
            return " " + numbers.group(2);
        }
        return Long.parseLong(numbers.group(2)) < Long.parseLong(numbers.group(1)) ? " lower" : " higher";
    }
}
