package dev.ariadne.sim.engine.finding;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.KnownFindings;
import dev.ariadne.sim.check.PassedFinding.Kind;
import dev.ariadne.sim.check.Policy;
import dev.ariadne.sim.check.Severity;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Receives every result of a search, and keeps the list of its findings. */
public final class Findings {
    /** If one check fails with more different messages, its message probably contains a value. The further messages are then one finding. */
    private static final int VARIANTS_MAX = 5;

    public final Acceptance acceptance;
    private final Policy policy;
    private final Map<FindingId, Finding> all = new LinkedHashMap<>();

    /** The knobs with which runs continue past the findings of each severity. */
    private final SetMultimap<Severity, String> knobs = LinkedHashMultimap.create();

    /** The entries of the accepted file that have named each finding. */
    private final SetMultimap<FindingId, AcceptedFinding> entries = LinkedHashMultimap.create();

    public Findings(Acceptance acceptance, Policy policy) {
        this.acceptance = acceptance;
        this.policy = policy;
    }

    /** Adds a run, and returns its finding if the run fails the test. */
    public Optional<Finding> add(RunSpec spec, RunResult run) {
        Set<FindingId> seen = new LinkedHashSet<>();
        Finding failure = null;
        for (Occurrence occurrence : Occurrence.allOf(run)) {
            boolean isAccepted = acceptance.accepts(occurrence);
            if ((!isAccepted && isOmitted(occurrence, failure != null)) || !seen.add(idOf(occurrence))) {
                continue;
            }
            boolean wouldFail = occurrence.passed() == null || (failure != null && occurrence.is(Kind.FURTHER_FAILURE));
            Severity severity = isAccepted
                    ? Severity.ACCEPTED
                    : wouldFail
                            ? policy.severityOfFailure(spec.isHarsh())
                            : occurrence.is(Kind.QUESTION) ? Severity.QUESTION : Severity.WARNING;
            boolean isFurther = wouldFail && failure != null && !isAccepted;
            Finding finding = add(occurrence, severity, spec, run, isFurther);
            if (occurrence.passed() == null && !isFurther) {
                failure = isAccepted ? failure : finding;
                Acceptance.knobOf(run, finding.id).ifPresent(knobs.get(severity)::add);
            }
            occurrence.knob().ifPresent(knobs.get(severity)::add);
        }
        return Optional.ofNullable(failure)
                .filter(finding -> finding.severity == Severity.FAILURE && !finding.lacksOwnRun());
    }

    /** Returns whether an occurrence was listed for an earlier run, or may be a consequence of this run's failure. */
    private static boolean isOmitted(Occurrence occurrence, boolean hasFailure) {
        return occurrence.is(Kind.KNOWN)
                || (hasFailure
                        ? occurrence.mayBeConsequence()
                        : occurrence.is(Kind.FURTHER_FAILURE)
                                && occurrence.warning().isEmpty());
    }

    private Finding add(Occurrence occurrence, Severity severity, RunSpec spec, RunResult run, boolean isFurther) {
        FindingId id = idOf(occurrence);
        acceptance.entriesFor(occurrence).limit(1).forEach(entry -> entries.put(id, entry));
        Finding finding = all.get(id);
        if (finding == null
                || severity.compareTo(finding.severity) < 0
                || (severity == finding.severity && finding.lacksOwnRun() && !isFurther)) {
            finding = new Finding(id, severity, occurrence, spec, run, isFurther);
            all.put(id, finding);
        }
        if (severity == finding.severity && isFurther == finding.lacksOwnRun()) {
            finding.add(occurrence, run);
        }
        return finding;
    }

    private FindingId idOf(Occurrence occurrence) {
        FindingId id = occurrence.id();
        long variants = all.keySet().stream()
                .filter(other -> other.place().equals(id.place()) && !entries.containsKey(other))
                .count();
        boolean isExact = occurrence.failure().where() instanceof Alarm alarm && alarm.isIdentified();
        return acceptance.hasEntryFor(occurrence) || isExact || all.containsKey(id) || variants < VARIANTS_MAX
                ? acceptance.idOf(occurrence)
                : id.withAnyEvidence();
    }

    /**
     * Lets a run continue past the findings so far, because a frequent finding would hide every later one.
     *
     * @param isExact whether the run should stay as it is, so that it continues only past the accepted findings
     */
    public RunSpec continuePastKnown(RunSpec spec, boolean isExact) {
        Map<String, String> known = new TreeMap<>();
        knobs.get(Severity.ACCEPTED).forEach(knob -> known.put(knob, KnownFindings.ACCEPTED));
        if (!isExact) {
            knobs.get(Severity.FAILURE).forEach(knob -> known.put(knob, "true"));
        }
        if (!isExact && spec.isHarsh()) {
            knobs.get(Severity.WARNING).forEach(knob -> known.put(knob, "true"));
        }
        return known.isEmpty() ? spec : spec.withKnobs(known);
    }

    /** Returns the findings, the most serious first, and otherwise in the order of their first runs. */
    public List<Finding> all() {
        return all.values().stream().sorted(Finding.MOST_SERIOUS_FIRST).toList();
    }

    public List<Finding> inOrderOfRuns(Severity severity) {
        return all.values().stream()
                .filter(finding -> finding.severity == severity)
                .toList();
    }

    public List<Finding> of(Severity severity) {
        return all().stream().filter(finding -> finding.severity == severity).toList();
    }

    /** Returns the IDs of all other findings and of the accepted ones. The report of a finding must not shrink to any of them. */
    public Set<FindingId> otherThan(Finding finding) {
        Set<FindingId> others = new LinkedHashSet<>(Sets.union(all.keySet(), acceptance.entries()));
        others.remove(finding.id);
        return others;
    }

    /** Saves the findings that {@code -Dsim.accept} can accept, and returns the lines that the summary has about the file. */
    public List<String> saveAccepted() {
        return acceptance.save(
                of(Severity.ACCEPTED).stream()
                        .filter(finding -> !finding.id.isWildcard() && !isUnsaved(finding))
                        .toList(),
                entries);
    }

    /** Returns whether {@code -Dsim.accept} omits a finding, because its check has too many different messages. */
    public boolean isUnsaved(Finding finding) {
        return finding.severity == Severity.ACCEPTED
                && (finding.id.isWildcard() || !entries.containsKey(finding.id))
                && missingWildcards().anyMatch(wildcard -> wildcard.id.equals(finding.id.withAnyEvidence()));
    }

    private Stream<Finding> missingWildcards() {
        return inOrderOfRuns(Severity.ACCEPTED).stream().filter(acceptance::needsWildcard);
    }

    /** Returns a line for each check whose findings {@code -Dsim.accept} omits. */
    public List<String> describeUnsaved() {
        return missingWildcards()
                .map(finding -> "-Dsim.accept cannot accept \"" + FailureKind.headline(finding.first.failure())
                        + "\", because its message varies too much. Remove the varying words from the message, or write '"
                        + acceptance.lineFor(finding) + "' in " + AcceptedFile.NAME
                        + ". That line covers any message of this check, even that of a new bug.")
                .toList();
    }

    /** Returns the accepted findings that no run has shown. */
    public Set<FindingId> stale() {
        return Sets.difference(
                acceptance.entries(),
                entries.values().stream().map(AcceptedFinding::id).collect(Collectors.toSet()));
    }
}
