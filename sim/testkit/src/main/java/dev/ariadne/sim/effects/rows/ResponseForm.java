package dev.ariadne.sim.effects.rows;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import com.google.gson.JsonElement;
import dev.ariadne.sim.text.StrictJson;
import java.io.Serializable;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes the common structure of some response bodies, so that an error is recognized even if its status reports a success.
 *
 * <p>A member is <em>required</em> if every sample has it, and is not part of a list whose elements vary. A required member is a <em>constant</em> if
 * all samples agree on its value. Otherwise, only their common words and their type are required. No name or word has a meaning of its own.
 */
@SuppressWarnings("serial")
public final class ResponseForm implements Serializable {
    /** Stands for the caller's own ID in a body. An error can repeat that ID too, so a value with it is no evidence of a success. */
    public static final String ID = "{id}";

    private static final Pattern LIST = Pattern.compile("(.*?/)\\d+(/.*)?");
    private static final Pattern GENERATED_NAME = Pattern.compile("(?<=/)[^/]*\\d[^/]*");
    private static final Pattern WORD = Pattern.compile("\\b\\p{L}+\\b");
    private static final String NUMBER = "<number>";
    private static final String WITHOUT_SPACES = "<without spaces>";

    private final Map<String, Value> required = new TreeMap<>();
    private final Set<String> seen = new TreeSet<>();
    private final Set<String> ignored = new TreeSet<>();
    private boolean hasSamples;

    public enum Resemblance {
        /** The body is like the samples. */
        FULL,
        /** The body differs from the samples, but has most of their constants. */
        PARTIAL,
        NONE
    }

    /**
     * @param text null if the samples disagree
     * @param traits the words and the type that all samples have
     */
    private record Value(@Nullable String text, Set<String> traits) implements Serializable {
        static Value of(String text) {
            Set<String> traits = new TreeSet<>();
            if (StoredRow.IS_NUMBER.test(text)) {
                traits.add(NUMBER);
            }
            if (text.chars().noneMatch(Character::isWhitespace)) {
                traits.add(WITHOUT_SPACES);
            }
            WORD.matcher(text).results().forEach(word -> traits.add(word.group()));
            return new Value(text, traits);
        }

        Value commonWith(Value other) {
            return equals(other) ? this : new Value(null, new TreeSet<>(Sets.intersection(traits, other.traits)));
        }

        boolean matches(@Nullable String actual) {
            return actual != null && (text == null ? of(actual).traits.containsAll(traits) : text.equals(actual));
        }

        boolean hasId() {
            return text != null && text.contains(ID);
        }

        boolean isConstant() {
            return text != null && !hasId() && !text.contains(StoredRow.TIME);
        }
    }

    /** Permits any value for the member with a JSON Pointer, and for its parts. The pointer may end with an asterisk. */
    public void ignore(String pointer) {
        ignored.add(pointer.endsWith("*") ? pointer.substring(0, pointer.length() - 1) : pointer + "/");
        required.keySet().removeIf(this::isIgnored);
    }

    private boolean isIgnored(String member) {
        return ignored.stream().anyMatch(prefix -> (member + "/").regionMatches(true, 0, prefix, 0, prefix.length()));
    }

    /** Adds a sample. */
    public void learn(String body) {
        Map<String, String> members = ResponseMembers.of(body);
        members.keySet().forEach(member -> seen.add(generalize(member)));
        keepCommon(Maps.transformValues(members, Value::of));
    }

    /** Adds the samples of another form. */
    public void learn(ResponseForm other) {
        if (other.hasSamples) {
            seen.addAll(other.seen);
            keepCommon(other.required);
        }
    }

    private void keepCommon(Map<String, Value> members) {
        if (!hasSamples) {
            required.putAll(members);
            hasSamples = true;
            return;
        }
        Set<String> varyingLists = new TreeSet<>();
        Sets.symmetricDifference(required.keySet(), members.keySet())
                .forEach(member -> varyingLists.add(listOf(member)));
        required.keySet().removeIf(member -> varyingLists.contains(listOf(member)));
        members.forEach((member, value) -> required.computeIfPresent(member, (any, old) -> old.commonWith(value)));
    }

    /** Returns the outermost list that contains a member, or else the member itself. */
    private static String listOf(String member) {
        Matcher list = LIST.matcher(member);
        return list.matches() ? list.group(1) : member;
    }

    private static String generalize(String member) {
        return GENERATED_NAME.matcher(member).replaceAll("*");
    }

    /**
     * Compares the response to a write with the samples. A success under faults may have a further member, such as a warning, or another number, such
     * as a duration. Both are permitted if the remaining constants still show the success, because a retry could otherwise hide a lost write.
     */
    public Resemblance compare(String body) {
        Map<String, String> members = ResponseMembers.of(body);
        Map<String, Value> differing = differing(members);
        if (differing.isEmpty()) {
            return !hasSamples || constantsIn(required) > 0 || !hasNewMember(members)
                    ? Resemblance.FULL
                    : Resemblance.NONE;
        } else if (!keepsMostConstants(differing)) {
            return Resemblance.NONE;
        }
        boolean differsOnlyInNumbers = !hasNewMember(members)
                && differing.entrySet().stream()
                        .allMatch(each -> each.getValue().traits.contains(NUMBER)
                                && StoredRow.IS_NUMBER.test(members.getOrDefault(each.getKey(), "")));
        return differsOnlyInNumbers ? Resemblance.FULL : Resemblance.PARTIAL;
    }

    /**
     * Returns whether the response to a read has something else in the place of its data. A read with other values, or only with fewer members, shows
     * data that may be wrong, and must not count as an error.
     */
    public boolean isReplacedIn(String body) {
        Map<String, String> members = ResponseMembers.of(body);
        Map<String, Value> differing = differing(members);
        boolean namesItsEntity = required.entrySet().stream()
                .anyMatch(each -> each.getValue().hasId() && !differing.containsKey(each.getKey()));
        return !members.keySet().containsAll(required.keySet())
                && !namesItsEntity
                && !keepsMostConstants(differing)
                && (hasNewMember(members)
                        || (differing.keySet().stream().anyMatch(members::containsKey)
                                && !hasOnlyShorterLists(body, members, differing)));
    }

    /** Returns whether a JSON body differs only in the elements of lists that it still has, and in lower numbers, which may count those elements. */
    private static boolean hasOnlyShorterLists(String body, Map<String, String> members, Map<String, Value> differing) {
        Optional<JsonElement> json = StrictJson.parse(body);
        return differing.entrySet().stream().allMatch(each -> {
            String list = listOf(each.getKey());
            if (!list.equals(each.getKey())) {
                String pointer = list.substring(0, list.length() - 1);
                return json.flatMap(root -> pointer.isEmpty() ? Optional.of(root) : StrictJson.at(root, pointer))
                        .filter(JsonElement::isJsonArray)
                        .isPresent();
            }
            Long usual = Longs.tryParse(Strings.nullToEmpty(each.getValue().text));
            Long actual = Longs.tryParse(members.getOrDefault(each.getKey(), ""));
            return usual != null && actual != null && 0 <= actual && actual < usual;
        });
    }

    /** Returns the required members that are missing or have another value. */
    private Map<String, Value> differing(Map<String, String> members) {
        return new TreeMap<>(
                Maps.filterEntries(required, each -> !each.getValue().matches(members.get(each.getKey()))));
    }

    private boolean keepsMostConstants(Map<String, Value> differing) {
        return 2 * constantsIn(differing) < constantsIn(required);
    }

    private static long constantsIn(Map<String, Value> members) {
        return members.values().stream().filter(Value::isConstant).count();
    }

    private boolean hasNewMember(Map<String, String> members) {
        return members.keySet().stream().anyMatch(member -> !seen.contains(generalize(member)) && !isIgnored(member));
    }
}
