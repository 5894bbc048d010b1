package dev.ariadne.sim.engine.finding;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Receives every result of a search, and keeps the list of its findings. */
public final class Findings {
    /** If one check fails with more different messages, its message probably contains a value. The further messages are then one finding. */
    private static final int VARIANTS_MAX = 5;

    public final Acceptance acceptance;

    private final Map<FindingId, Finding> all = new LinkedHashMap<>();

    /** The findings that an entry of the accepted file names. */
    private final Set<FindingId> named = new HashSet<>();

    public Findings(Acceptance acceptance) {
        this.acceptance = acceptance;
    }

    /** Adds the findings of a run, and returns the one with which the run fails the test. Every finding fails the test unless it is accepted. */
    public Optional<Finding> decide(RunSpec spec, RunResult run) {
        return decide(Occurrence.allOf(run), spec, run, /* belongsToRun= */ true);
    }

    /** Adds a failure that only all runs together show. It belongs to no time, so it neither precedes nor follows a fault. */
    public void decideForBatch(SeedFailure failure, RunResult anyRun) {
        Occurrence plain = Occurrence.of(failure, /* endsRun= */ false, /* followsFault= */ false)
                .get(0);
        Occurrence occurrence =
                new Occurrence(plain.id(), failure, false, acceptance.has(plain, Qualifier.AFTER_FAULTS));
        var unused = decide(List.of(occurrence), RunSpec.ofSeed(anyRun.seed()), anyRun, /* belongsToRun= */ false);
    }

    /** Returns the message of the first such failure that is not accepted. */
    public Optional<String> failureOfBatch() {
        return failing().stream()
                .filter(finding -> finding.isOfBatch)
                .findFirst()
                .map(finding -> finding.first.failure().violation().detail());
    }

    private Optional<Finding> decide(List<Occurrence> occurrences, RunSpec spec, RunResult run, boolean belongsToRun) {
        Set<FindingId> seen = new LinkedHashSet<>();
        Finding failure = null;
        for (Occurrence occurrence : occurrences) {
            FindingId id = idOf(occurrence);
            boolean isAccepted = acceptance.accepts(occurrence);
            if (!seen.add(id)) {
                continue;
            }
            acceptance.entryFor(occurrence).ifPresent(entry -> named.add(id));
            boolean isFailure = !isAccepted && failure == null;
            Finding finding = all.get(id);
            if (finding == null || (finding.isAccepted && !isAccepted) || (finding.lacksOwnRun() && isFailure)) {
                finding = new Finding(id, isAccepted, occurrence, spec, run, isFailure && belongsToRun);
                finding.isOfBatch = !belongsToRun;
                all.put(id, finding);
            }
            if (finding.isAccepted == isAccepted) {
                finding.add(occurrence, run);
            }
            failure = isFailure ? finding : failure;
        }
        return Optional.ofNullable(failure);
    }

    private FindingId idOf(Occurrence occurrence) {
        FindingId id = occurrence.id();
        Optional<AcceptedFinding> entry = acceptance.entryFor(occurrence);
        if (entry.isPresent()) {
            return entry.get().id().isWildcard() ? entry.get().id() : id;
        }
        long variants = all.keySet().stream()
                .filter(other -> other.place().equals(id.place()) && !named.contains(other))
                .count();
        boolean isExact =
                id.hasOrigins() || (occurrence.failure().where() instanceof Alarm alarm && alarm.isIdentified());
        return isExact || all.containsKey(id) || variants < VARIANTS_MAX ? id : id.withAnyEvidence();
    }

    /** Returns the findings, the most serious first, and otherwise in the order of their first runs. */
    public List<Finding> all() {
        return all.values().stream().sorted(Finding.MOST_SERIOUS_FIRST).toList();
    }

    /** Returns the findings that fail the test, in the order of their first runs. */
    public List<Finding> failing() {
        return all.values().stream().filter(finding -> !finding.isAccepted).toList();
    }

    public List<Finding> accepted() {
        return all.values().stream().filter(finding -> finding.isAccepted).toList();
    }

    /** Returns the IDs of all other findings and of the accepted ones. The report of a finding must not shrink to any of them. */
    public Set<FindingId> otherThan(Finding finding) {
        Set<FindingId> others = new LinkedHashSet<>(Sets.union(all.keySet(), acceptance.entries()));
        others.remove(finding.id);
        return others;
    }

    /** Saves the findings that {@code -Dsim.accept} can accept, and returns the lines that the summary has about the file. */
    public List<String> saveAccepted() {
        return acceptance.entries.save(
                accepted().stream()
                        .filter(finding -> !finding.id.isWildcard() && !hasTooManyVariants(finding))
                        .map(this::shown)
                        .toList(),
                shown());
    }

    private ShownFinding shown(Finding finding) {
        boolean followsFault = finding.alwaysFollowsFault();
        return new ShownFinding(acceptance.test, finding.id, followsFault, followsFault, finding.first.summary());
    }

    private List<ShownFinding> shown() {
        return all.values().stream().map(this::shown).toList();
    }

    /** Returns whether {@code -Dsim.accept} omits a finding that the runs have continued past. */
    public boolean isUnsaved(Finding finding) {
        return finding.isAccepted && (hasTooManyVariants(finding) || isRejectedByMigration(finding));
    }

    private boolean hasTooManyVariants(Finding finding) {
        return (finding.id.isWildcard() || !named.contains(finding.id))
                && missingWildcards().anyMatch(wildcard -> wildcard.id.equals(finding.id.withAnyEvidence()));
    }

    /** Returns the findings that only a wildcard could accept. Such an entry would also cover new bugs. */
    private Stream<Finding> missingWildcards() {
        return accepted().stream()
                .filter(finding -> finding.id.isWildcard()
                        && !acceptance.entries.isListed(acceptance.test, finding.id, finding.alwaysFollowsFault()));
    }

    private boolean isRejectedByMigration(Finding accepted) {
        return !hasTooManyVariants(accepted) && !acceptance.entries.accepts(shown(accepted), shown());
    }

    /** Returns the lines that recommend a migration, or none if no failure may have an outdated entry. */
    public List<String> migrationAdvice() {
        List<ShownFinding> shown = shown();
        List<FindingId> failures = failing().stream()
                .filter(finding -> Acceptance.isPossible(finding.first)
                        && acceptance.entries.needsMigration(shown(finding), shown))
                .map(finding -> finding.id)
                .toList();
        return failures.isEmpty()
                ? List.of()
                : AcceptedEntries.recommendMigration(failures, acceptance.migrationCommand());
    }

    /**
     * Returns why the accepted findings do not let the test pass, or nothing if they do.
     *
     * @param hasCompleteRun whether any run {@linkplain Acceptance#isComplete is complete}
     */
    public Optional<String> objection(boolean hasCompleteRun) {
        List<String> unsaved = new ArrayList<>(describeUnsaved());
        accepted().stream()
                .filter(this::isRejectedByMigration)
                .forEach(finding -> unsaved.add(acceptance.entries.explainRejection(shown(finding), shown())));
        return !unsaved.isEmpty()
                ? Optional.of(String.join("\n", unsaved))
                : accepted().stream()
                        .filter(any -> !hasCompleteRun)
                        .max(Comparator.comparingInt(Finding::endedRuns))
                        .map(end ->
                                "Every seed ended at an accepted finding, so nothing after it was tested. Fix that bug, or run more seeds."
                                        + Qualifier.ENDS_EVERY_RUN.advice(end));
    }

    /** Returns a line for each check whose findings {@code -Dsim.accept} omits. */
    private List<String> describeUnsaved() {
        return missingWildcards()
                .map(finding -> "-Dsim.accept cannot accept \"" + FailureKind.headline(finding.first.failure())
                        + "\", because its message varies too much. Remove the varying words from the message, or write '"
                        + AcceptedFile.FINDING + " " + acceptance.entries.newEntryFor(shown(finding)) + "' in "
                        + AcceptedFile.NAME
                        + ". That line covers any message of this check, even that of a new bug.")
                .toList();
    }

    /** Returns the accepted findings that no run has shown. */
    public Set<FindingId> stale() {
        return acceptance
                .entries
                .staleOf(acceptance.test, shown())
                .map(AcceptedFinding::id)
                .collect(ImmutableSet.toImmutableSet());
    }

    /** Returns whether an earlier version has written the entry with an ID. That version may have reported the bug at another place. */
    public boolean hasOldEntry(FindingId id) {
        return acceptance
                .entries
                .ofTest(acceptance.test)
                .anyMatch(entry -> entry.id().equals(id) && acceptance.entries.isOld(entry));
    }
}
