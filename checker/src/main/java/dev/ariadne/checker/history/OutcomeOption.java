package dev.ariadne.checker.history;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.checker.edn.JsonWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The option {@code --outcome}, such as {@code reply.code ok=0 missing=2,"no key" unknown=*}.
 *
 * @param member the member's name, with a dot before each nested name; empty for {@code none}
 * @param meanings the meanings of the listed values, by their {@linkplain RawEvent#text texts}
 * @param others the meaning of all other values, or null if they are errors
 */
record OutcomeOption(
        String member,
        Map<String, Meaning> meanings,
        @Nullable Meaning others) {
    private static final String WORD = "\"(?:[^\"\\\\]|\\\\.)*+\"|[^\\s,=\"]++";
    private static final Pattern MEMBER = Pattern.compile("\\s*(" + WORD + ")");

    /** Matches a meaning with its optional first value, or a further value. */
    private static final Pattern PART = Pattern.compile("\\s+(\\w+)=(" + WORD + ")?|,\\s*(" + WORD + ")(?!=)");

    static OutcomeOption parse(String option) {
        String text = option.strip();
        if (text.equals("none")) {
            return new OutcomeOption("", Map.of(), Meaning.OK);
        }
        String usage = "--outcome must be none, or a member and its values, as in 'state ok=done fail=rejected,full"
                + " unknown=*', not '" + text + "'; the meanings are ok, fail, unknown, missing and mismatch";
        Matcher member = MEMBER.matcher(text);
        checkArgument(member.lookingAt(), "%s", usage);
        Map<String, Meaning> meanings = new LinkedHashMap<>();
        Meaning meaning = null;
        Meaning others = null;
        Matcher part = PART.matcher(text);
        for (int at = member.end(); at < text.length(); at = part.end()) {
            checkArgument(part.region(at, text.length()).lookingAt(), "%s", usage);
            String word = part.group(1);
            if (word != null) {
                meaning = Arrays.stream(Meaning.values())
                        .filter(each -> each.word().equals(word))
                        .findFirst()
                        .orElse(null);
            }
            checkArgument(meaning != null, "%s", usage);
            String value = part.group(word == null ? 3 : 2);
            if ("*".equals(value)) {
                checkArgument(others == null, "--outcome lists * twice");
                others = meaning;
            } else if (value != null) {
                checkArgument(meanings.put(unquoted(value), meaning) == null, "--outcome lists %s twice", value);
            }
        }
        checkArgument(others != null || !meanings.isEmpty(), "%s", usage);
        return new OutcomeOption(unquoted(member.group(1)), meanings, others);
    }

    private static String unquoted(String word) {
        return word.startsWith("\"") ? String.valueOf(JsonParser.parseOne("--outcome", word)) : word;
    }

    private static String quoted(String text) {
        return text.matches("[\\w./:<>-]+") ? text : JsonWriter.print(text);
    }

    /** Returns the meaning of a value, or null if the option does not cover the value. */
    @Nullable
    Meaning meaning(String value) {
        return meanings.getOrDefault(value, others);
    }

    /** Returns the member's value in a record or among the other members of an event, or null if it is absent. */
    @Nullable
    Object valueIn(RawEvent event) {
        Object found = null;
        for (int i = 0; i < event.others && found == null; i++) {
            found = find(member, event.names[i], event.values[i]);
        }
        return found;
    }

    private static @Nullable Object find(String path, String name, @Nullable Object value) {
        if (!path.regionMatches(true, 0, name, 0, name.length())) {
            return null;
        }
        if (path.length() == name.length()) {
            return value;
        }
        Object found = null;
        if (path.charAt(name.length()) == '.' && value instanceof Map<?, ?> parts) {
            for (Map.Entry<?, ?> part : parts.entrySet()) {
                Object inner = find(path.substring(name.length() + 1), RawEvent.text(part.getKey()), part.getValue());
                found = found == null ? inner : found;
            }
        }
        return found;
    }

    /** Returns the member's name without those of the members that contain it. */
    String lastName() {
        return member.substring(member.lastIndexOf('.') + 1);
    }

    /** Returns whether a member of a file is this option's member, or contains it. */
    boolean uses(String name) {
        return member.regionMatches(true, 0, name, 0, name.length())
                && (member.length() == name.length() || member.charAt(name.length()) == '.');
    }

    /** Returns the option as an argument for a POSIX shell. */
    String argument() {
        StringBuilder text = new StringBuilder(quoted(member));
        for (Meaning meaning : Meaning.values()) {
            List<String> values = new ArrayList<>();
            meanings.forEach((value, its) -> values.addAll(its == meaning ? List.of(quoted(value)) : List.of()));
            values.addAll(others == meaning ? List.of("*") : List.of());
            if (!values.isEmpty() || meaning == Meaning.OK || meaning == Meaning.FAIL) {
                text.append(' ').append(meaning.word()).append('=').append(String.join(",", values));
            }
        }
        return "--outcome '" + text.toString().replace("'", "'\\''") + "'";
    }
}
