package dev.ariadne.sim.engine.finding;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import dev.ariadne.sim.engine.run.FindingId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the {@link AcceptedFile} that accepts a finding.
 *
 * @param scope the module and the package of the test, or null for an entry in the format of version 0.6.0. Such an entry applies to every test with
 *     its name, and its ID may be a hash of only the wording.
 */
public record AcceptedFinding(
        String test,
        FindingId id,
        Set<Qualifier> qualifiers,
        @Nullable String scope) {
    private static final String SCOPE = "in=";

    /** The regular expression for the text that follows the word {@code finding}. */
    static final String FORMAT = "\\S+\\s+" + FindingId.FORMAT + "(?:\\s+(?:"
            + Joiner.on('|').join(Qualifier.values()) + "|" + SCOPE + "[^\\s#]+))*";

    public AcceptedFinding {
        qualifiers = Sets.immutableEnumSet(qualifiers);
    }

    /** @param text matches {@link #FORMAT}, and has single spaces between its words */
    static AcceptedFinding parse(String text) {
        List<String> words = Splitter.on(' ').splitToList(text);
        List<String> rest = words.subList(2, words.size());
        Set<Qualifier> qualifiers = EnumSet.allOf(Qualifier.class);
        qualifiers.removeIf(each -> !rest.contains(each.toString()));
        String scope = rest.stream()
                .filter(word -> word.startsWith(SCOPE))
                .map(word -> word.substring(SCOPE.length()))
                .findFirst()
                .orElse(null);
        return new AcceptedFinding(words.get(0), FindingId.parse(words.get(1)).orElseThrow(), qualifiers, scope);
    }

    /** Returns whether the entry may also accept other bugs than its own, although the team has not requested that with a wildcard. */
    public boolean isImprecise() {
        return scope == null && !id.isWildcard();
    }

    /** An entry without a scope applies to every test with its name. */
    boolean isInScope(String scopeOfTest) {
        return scope == null || scope.equals(scopeOfTest);
    }

    /** Returns whether this entry applies to a test. An asterisk in place of an existing test's method covers all methods of its class. */
    boolean covers(String name) {
        return test.equals(name) || (test.endsWith("#*") && name.startsWith(test.substring(0, test.length() - 1)));
    }

    boolean permits(boolean followsFault) {
        return followsFault || !has(Qualifier.AFTER_FAULTS);
    }

    /** Returns whether this entry names a finding, exactly or with an asterisk. */
    public boolean names(FindingId finding) {
        return id.equals(finding) || id.equals(finding.withAnyEvidence());
    }

    /** Returns whether both entries name the same finding of the same test. */
    boolean isFor(AcceptedFinding other) {
        return test.equals(other.test) && id.equals(other.id) && Objects.equals(scope, other.scope);
    }

    boolean has(Qualifier qualifier) {
        return qualifiers.contains(qualifier);
    }

    /** Returns this entry with the qualifiers that permit everything that either entry permits. */
    AcceptedFinding widenedBy(AcceptedFinding other) {
        Set<Qualifier> both = Sets.newEnumSet(Sets.union(qualifiers, other.qualifiers), Qualifier.class);
        if (!has(Qualifier.AFTER_FAULTS) || !other.has(Qualifier.AFTER_FAULTS)) {
            both.remove(Qualifier.AFTER_FAULTS);
        }
        return new AcceptedFinding(test, id, both, scope);
    }

    @Override
    public String toString() {
        List<Object> words = new ArrayList<>(List.of(test, id));
        words.addAll(qualifiers);
        if (scope != null) {
            words.add(SCOPE + scope);
        }
        return Joiner.on(' ').join(words);
    }
}
