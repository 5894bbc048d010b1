package dev.ariadne.sim.engine.finding;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.ariadne.sim.engine.finding.AcceptOption.Mode;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Quantities;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entries of the {@link AcceptedFile} for one scope, as they were when a test began. This class matches findings with them, and saves the findings
 * that {@code -Dsim.accept} selects, for every kind of test. Any thread may use it.
 */
public final class AcceptedEntries {
    private final Path top;
    private final String scope;
    private final AcceptOption option;
    private final AcceptedFile file;

    /** The exact entries precede the wildcards. */
    private final List<AcceptedFinding> entries;

    /** @param scope the module and the package of the tests, or an empty string for the outermost project */
    public AcceptedEntries(Path top, String scope, AcceptOption option) {
        this(top, scope.isEmpty() ? "." : asWord(scope), option, new AcceptedFile(top), any -> true);
    }

    private AcceptedEntries(
            Path top, String scope, AcceptOption option, AcceptedFile file, Predicate<AcceptedFinding> isKept) {
        this.top = top;
        this.scope = scope;
        this.option = option;
        this.file = file;
        entries = file.findings().stream()
                .filter(entry -> entry.isInScope(scope) && isKept.test(entry))
                .sorted(Comparator.comparing(entry -> entry.id().isWildcard()))
                .toList();
    }

    static String asWord(String name) {
        return name.replaceAll("[\\s\\v#]", "_");
    }

    /**
     * Omits the entries for the finding of a plan. If another version has saved the plan and no entry has its ID, any newer entry at its place may
     * be for that finding.
     */
    public AcceptedEntries withoutFindingOf(Plan plan, String test) {
        FindingId id = FindingId.of(plan).orElse(null);
        if (id == null) {
            return this;
        }
        boolean mayBeMigrated =
                SavedPlans.isOfOtherVersion(plan) && naming(test, id).findAny().isEmpty();
        return new AcceptedEntries(
                top,
                scope,
                option,
                file,
                entry ->
                        !entry.names(id) && !(mayBeMigrated && !isOld(entry) && Migration.hasPlaceOf(entry, test, id)));
    }

    Stream<AcceptedFinding> ofTest(String test) {
        return entries.stream().filter(entry -> entry.test().equals(test));
    }

    /** Returns whether an earlier version has written an entry, so that its ID may be outdated. */
    boolean isOld(AcceptedFinding entry) {
        return !entry.id().isWildcard()
                && (entry.isImprecise() || file.factsOf(entry.id()).isEmpty());
    }

    /** Returns the entries that name a finding, the most precise first. */
    Stream<AcceptedFinding> naming(String test, FindingId id) {
        return entries.stream().filter(entry -> entry.covers(test) && entry.names(id) && !entry.isImprecise());
    }

    /** Like {@link #naming}, followed by the entries from which the finding may inherit its qualifiers during this search. */
    Stream<AcceptedFinding> applyingTo(String test, FindingId id) {
        boolean inherits = option.mode() == Mode.MIGRATE || option.selects(id);
        return naming(test, id).findAny().isPresent() || !inherits
                ? naming(test, id)
                : entries.stream().filter(entry -> isOld(entry) && Migration.hasPlaceOf(entry, test, id));
    }

    /** Returns whether the file accepts a finding. */
    public boolean isListed(String test, FindingId id, boolean followsFault) {
        return naming(test, id).anyMatch(entry -> entry.permits(followsFault));
    }

    private boolean isListed(ShownFinding finding) {
        return isListed(finding.test(), finding.id(), finding.followsFault());
    }

    /**
     * Returns whether a search continues past a finding. A migration continues past every finding at the place of an old entry, because only all of
     * them together show which one succeeds that entry.
     */
    public boolean tolerates(String test, FindingId id, boolean followsFault) {
        return option.selects(id) || applyingTo(test, id).anyMatch(entry -> entry.permits(followsFault));
    }

    /**
     * Returns whether a finding is accepted at the end of its search. Any other finding fails the build, in every kind of test.
     *
     * @param shown all findings of the search
     */
    public boolean accepts(ShownFinding finding, List<ShownFinding> shown) {
        return isListed(finding)
                || option.selects(finding.id())
                || !replacedBy(finding, migrationOf(shown)).isEmpty();
    }

    private Migration migrationOf(List<ShownFinding> shown) {
        return new Migration(
                Maps.toMap(
                        entries.stream()
                                .filter(entry -> isOld(entry) && !isNeeded(entry, shown))
                                .iterator(),
                        file::commentOf),
                file::mayPredateFormat3,
                shown);
    }

    private boolean isNeeded(AcceptedFinding entry, List<ShownFinding> shown) {
        return !entry.isImprecise()
                && shown.stream().anyMatch(each -> entry.covers(each.test()) && entry.names(each.id()));
    }

    private List<AcceptedFinding> replacedBy(ShownFinding finding, Migration migration) {
        if (option.selects(finding.id())) {
            return migration.outdatedFor(finding);
        }
        return option.mode() == Mode.MIGRATE && !isListed(finding) ? migration.predecessorsOf(finding) : List.of();
    }

    /** Returns the entries of a test that neither name one of its findings, nor may be migrated to one. */
    public Stream<AcceptedFinding> staleOf(String test, List<ShownFinding> shown) {
        Migration migration = migrationOf(shown);
        List<AcceptedFinding> succeeded = shown.stream()
                .flatMap(each -> (option.mode() == Mode.OFF && !isListed(each)
                                ? migration.candidatesFor(each)
                                : replacedBy(each, migration))
                        .stream())
                .toList();
        return ofTest(test).filter(entry -> !isNeeded(entry, shown) && !succeeded.contains(entry));
    }

    /** Returns whether a migration may accept a finding that fails now. */
    public boolean needsMigration(ShownFinding failure, List<ShownFinding> shown) {
        Migration migration = migrationOf(shown);
        return option.mode() != Mode.MIGRATE
                && !migration.candidatesFor(failure).isEmpty()
                && shown.stream()
                        .filter(other -> !other.equals(failure))
                        .flatMap(other -> migration.predecessorsOf(other).stream())
                        .filter(entry -> !migration.predecessorsOf(failure).contains(entry))
                        .noneMatch(entry -> migration.candidatesFor(failure).equals(List.of(entry)));
    }

    /** Returns the lines that recommend a migration. The last one ends with the command. */
    public static List<String> recommendMigration(List<FindingId> failures, String command) {
        return List.of(
                "An earlier version of Ariadne has accepted a finding at the place of "
                        + failures.stream().map(FindingId::toString).collect(Collectors.joining(" and ")) + ".",
                "To migrate its entry in " + AcceptedFile.NAME + ", run: " + command);
    }

    /** Returns why a migration has not accepted a finding that it has {@linkplain #tolerates tolerated}. */
    public String explainRejection(ShownFinding finding, List<ShownFinding> shown) {
        List<FindingId> candidates = Lists.transform(migrationOf(shown).candidatesFor(finding), AcceptedFinding::id);
        String reason = candidates.isEmpty()
                ? "the old entries at its place belong to other bugs."
                : "it may be another bug than that of the entry "
                        + candidates.stream().map(FindingId::toString).collect(Collectors.joining(" or ")) + ".";
        return "The migration has not accepted " + finding.id() + ", because " + reason + " If you know this bug, give "
                + SimOption.ACCEPT + " its ID instead of 'migrate'.\n  " + AcceptedFile.asComment(finding.summary());
    }

    AcceptedFinding newEntryFor(ShownFinding finding) {
        return new AcceptedFinding(
                finding.test(), finding.id(), finding.needsFault() ? Set.of(Qualifier.AFTER_FAULTS) : Set.of(), scope);
    }

    /**
     * If {@code -Dsim.accept} is set, writes the accepted ones among some findings to the file, each with its facts.
     *
     * @param shown all findings of the search
     * @return the lines for the summary
     */
    public List<String> save(List<ShownFinding> findings, List<ShownFinding> shown) {
        if (option.mode() == Mode.OFF) {
            return List.of();
        }
        Migration migration = migrationOf(shown);
        Map<ShownFinding, List<AcceptedFinding>> replaced = new LinkedHashMap<>();
        findings.stream()
                .filter(each -> accepts(each, shown))
                .forEach(each -> replaced.put(each, replacedBy(each, migration)));
        if (replaced.isEmpty()) {
            return List.of();
        }
        AcceptedFile.update(top, current -> {
            replaced.forEach((finding, old) -> {
                if (!isListed(finding) || !old.isEmpty()) {
                    current.addFinding(newEntryFor(finding), old, finding.summary());
                }
                finding.id().facts().ifPresent(facts -> current.putFacts(finding.id(), facts));
            });
            replaced.values().forEach(current::removeFindings);
        });
        List<String> lines = new ArrayList<>();
        long added = Maps.filterValues(replaced, List::isEmpty).keySet().stream()
                .filter(each -> naming(each.test(), each.id()).findAny().isEmpty())
                .count();
        if (added > 0) {
            lines.add("Added " + Quantities.count(added, "finding") + " to " + AcceptedFile.NAME);
        }
        replaced.forEach((finding, old) -> old.forEach(entry ->
                lines.add("Migrated the entry " + entry.id() + " to " + finding.id() + " in " + AcceptedFile.NAME)));
        return lines;
    }
}
