package dev.ariadne.sim.engine.finding;

import com.google.common.base.Splitter;
import dev.ariadne.sim.engine.run.Facts;
import dev.ariadne.sim.engine.run.FindingId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the successors of the entries that have no facts, and whose IDs no run has shown. Such an entry is either outdated, or belongs to a bug
 * that is rare or fixed. The package's note states the rules.
 */
final class Migration {
    /** The second part of these IDs is the failed statement, so another second part is another place. */
    private static final Set<String> WITHOUT_PLACE = Set.of(
            FindingId.of(AcceptedFile.FLAKY, "").place(),
            FindingId.of(AcceptedFile.NO_VERDICT, "").place());

    private static final Pattern LINE_NUMBER = Pattern.compile("(?<=\\.[a-z]{2,6}):\\d+");
    private static final Splitter FACTS = Splitter.onPattern("(?=\n)").omitEmptyStrings();

    /** The entries with their comments. */
    private final Map<AcceptedFinding, String> entries;

    private final Predicate<AcceptedFinding> mayPredateFormat3;
    private final List<ShownFinding> shown;

    Migration(
            Map<AcceptedFinding, String> entries,
            Predicate<AcceptedFinding> mayPredateFormat3,
            List<ShownFinding> shown) {
        this.mayPredateFormat3 = mayPredateFormat3;
        this.entries = entries;
        this.shown = shown;
    }

    /** Returns whether an entry has the test and the place of a finding. */
    static boolean hasPlaceOf(AcceptedFinding entry, String test, FindingId id) {
        return entry.test().equals(test)
                && entry.id().place().equals(id.place())
                && (entry.id().equals(id) || !WITHOUT_PLACE.contains(id.place()) || isRefinedBy(entry, id));
    }

    /** Until version 0.8.0, the ID of a flaky test had only the first part of its failure's ID, even if that failure had no statement. */
    private static boolean isRefinedBy(AcceptedFinding entry, FindingId id) {
        return id.facts()
                .flatMap(facts -> FindingId.parse(facts.evidence()))
                .map(failure -> FindingId.of(AcceptedFile.FLAKY, failure.place()))
                .equals(Optional.of(entry.id()));
    }

    /** Returns the entries that may stand for a finding. */
    List<AcceptedFinding> candidatesFor(ShownFinding finding) {
        return entries.keySet().stream()
                .filter(entry -> mayPrecede(entry, finding))
                .toList();
    }

    /** Returns the entries that stand for a finding, and for no other finding. */
    List<AcceptedFinding> predecessorsOf(ShownFinding finding) {
        return candidatesFor(finding).stream()
                .filter(entry -> fits(entry, finding)
                        ? rivalsOf(finding, entry).noneMatch(rival -> fits(entry, rival))
                        : isOnlyChoice(entry, finding))
                .toList();
    }

    /** Returns the candidates that no finding can match any longer, so that replacing them loses nothing. */
    List<AcceptedFinding> outdatedFor(ShownFinding finding) {
        return candidatesFor(finding).stream()
                .filter(entry -> entry.isImprecise() || hasOrigins(finding) || isRefinedBy(entry, finding.id()))
                .filter(entry -> fits(entry, finding) || !fitsRival(entry, finding))
                .toList();
    }

    private boolean mayPrecede(AcceptedFinding entry, ShownFinding finding) {
        if (!hasPlaceOf(entry, finding.test(), finding.id()) || !entry.permits(finding.followsFault())) {
            return false;
        } else if (entry.isImprecise()) {
            return true;
        } else if (hasOrigins(finding)) {
            return namesResourcesOf(entry, finding);
        }
        // No other ID of version 0.8.0 has changed, so a different one belongs to another bug unless the message is the
        // same.
        return (mayPredateFormat3.test(entry) || isRefinedBy(entry, finding.id()))
                ? !describesOtherBug(entry, finding)
                : fits(entry, finding);
    }

    private boolean isOnlyChoice(AcceptedFinding entry, ShownFinding finding) {
        boolean hasRival = rivalsOf(finding, entry)
                .anyMatch(rival ->
                        fits(entry, rival) || candidatesFor(rival).stream().noneMatch(other -> fits(other, rival)));
        return !hasRival
                && (isOfSameLeak(entry, finding)
                        || candidatesFor(finding).stream()
                                .allMatch(other -> other.equals(entry) || fitsRival(other, finding)));
    }

    private boolean fitsRival(AcceptedFinding entry, ShownFinding finding) {
        return rivalsOf(finding, entry).anyMatch(rival -> fits(entry, rival));
    }

    /** One entry has covered the leaks of all its resources, so only the leaks of the same resource compete for it. */
    private Stream<ShownFinding> rivalsOf(ShownFinding finding, AcceptedFinding entry) {
        return shown.stream()
                .filter(other -> !other.id().equals(finding.id()) && mayPrecede(entry, other))
                .filter(other -> !isOfSameLeak(entry, finding)
                        || !Collections.disjoint(factsOf(Stream.of(other)), factsOf(Stream.of(finding))));
    }

    private static boolean isOfSameLeak(AcceptedFinding candidate, ShownFinding finding) {
        return !candidate.isImprecise() && hasOrigins(finding);
    }

    private static boolean hasOrigins(ShownFinding finding) {
        return finding.id().hasOrigins();
    }

    /** Until version 0.8.0, all leaks of a machine were one finding, whose evidence had only the resources. */
    private boolean namesResourcesOf(AcceptedFinding entry, ShownFinding finding) {
        Stream<ShownFinding> together = shown.stream().filter(each -> hasPlaceOf(entry, each.test(), each.id()));
        return Stream.of(factsOf(Stream.of(finding)), factsOf(together))
                .map(facts -> FindingId.of("", String.join("", facts)).evidence())
                .anyMatch(entry.id().evidence()::equals);
    }

    private static Set<String> factsOf(Stream<ShownFinding> findings) {
        Set<String> all = new TreeSet<>();
        findings.flatMap(finding -> finding.id().facts().stream())
                .map(Facts::evidence)
                .forEach(evidence -> FACTS.split(evidence).forEach(all::add));
        return all;
    }

    /** Returns whether an entry has the ID of a finding, or a comment that abbreviates its message. */
    private boolean fits(AcceptedFinding entry, ShownFinding finding) {
        String summary = comparable(finding.summary());
        // The first parenthesis usually lists the operations, which differ between versions.
        String comment = comparable(entries.getOrDefault(entry, "")).replaceFirst(" \\(.*", "");
        return entry.id().equals(finding.id())
                || (isGenerated(entry, finding)
                        && Splitter.on(" ... ").splitToStream(comment).allMatch(summary::contains));
    }

    private boolean describesOtherBug(AcceptedFinding entry, ShownFinding finding) {
        return isGenerated(entry, finding) && !fits(entry, finding);
    }

    /** Returns whether an entry still has the comment that Ariadne wrote, which begins with the title of the check. */
    private boolean isGenerated(AcceptedFinding entry, ShownFinding finding) {
        String comment = entries.getOrDefault(entry, "");
        return comment.contains(": ") && titleOf(comment).equals(titleOf(finding.summary()));
    }

    private static String titleOf(String summary) {
        return summary.replaceFirst("(?s)( at |: ).*", "");
    }

    private static String comparable(String text) {
        return LINE_NUMBER.matcher(text).replaceAll("").replaceAll("[\\s\\v]+", " ");
    }
}
