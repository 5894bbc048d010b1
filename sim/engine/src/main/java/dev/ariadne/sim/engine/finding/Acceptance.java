package dev.ariadne.sim.engine.finding;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Quantities;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The findings of one test that its team has accepted. Any thread may use this object. */
public final class Acceptance {
    private final Path top;
    private final String test;
    private final String scope;
    private final boolean acceptsAll;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    private final List<AcceptedFinding> entries = new ArrayList<>();

    /** Each factory also makes the runs of the runner continue past the accepted findings.  */
    public static Acceptance ofSearch(Runner runner, Options options) {
        return new Acceptance(runner, options, options.isOn(SimOption.ACCEPT, false), null);
    }

    /** The finding that a plan has shown must not occur again, even if it is still in the file. */
    public static Acceptance ofReplay(Runner runner, Options options, Plan plan) {
        return new Acceptance(
                runner, options, /* acceptsAll= */ false, FindingId.of(plan).orElse(null));
    }

    private Acceptance(Runner runner, Options options, boolean acceptsAll, @Nullable FindingId replayed) {
        this.acceptsAll = acceptsAll;
        top = options.get(SimOption.TOP).map(Path::of).orElse(runner.folder.base());
        test = asWord(runner.folder.test());
        scope = runner.folder.scope().isEmpty() ? "." : asWord(runner.folder.scope());
        AcceptedFile file = new AcceptedFile(top);
        entries.addAll(file.findings());
        entries.removeIf(entry -> !entry.isOfTest(test, scope));
        if (replayed != null) {
            entries.removeIf(entry -> entry.names(replayed));
        }
        entries.sort(Comparator.comparing((AcceptedFinding entry) -> entry.id().isWildcard())
                .thenComparing(AcceptedFinding::isImprecise));
        runner.stopAt(isEmpty() ? null : this::stopsRun);
    }

    /** A run ends at its first finding that is not accepted. */
    private boolean stopsRun(Sim run, Observation seen) {
        // The IDs depend on the class files, which the loader of an isolated test may not show.
        ClassLoader ofRun = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            return !Occurrence.of(run, seen).stream().allMatch(this::accepts);
        } finally {
            Thread.currentThread().setContextClassLoader(ofRun);
        }
    }

    private static String asWord(String name) {
        return name.replaceAll("[\\s#]", "_");
    }

    /** Returns whether no finding of this test can be an accepted one. */
    private boolean isEmpty() {
        return entries.isEmpty() && !acceptsAll;
    }

    /** Returns the IDs of the test's entries. */
    public Set<FindingId> entries() {
        return ImmutableSet.copyOf(Lists.transform(entries, AcceptedFinding::id));
    }

    /** Returns the entries that name an occurrence, the most precise first. */
    Stream<AcceptedFinding> entriesFor(Occurrence occurrence) {
        return entries.stream()
                .filter(entry -> entry.isImprecise()
                        ? entry.id().place().equals(occurrence.id().place())
                        : entry.names(occurrence.id()));
    }

    /** Returns whether the file names an occurrence, even if its entry is imprecise, or the qualifier {@code after-faults} excludes it. */
    boolean hasEntryFor(Occurrence occurrence) {
        return entriesFor(occurrence).findAny().isPresent();
    }

    /** Returns the wildcard if the most precise entry for an occurrence is one, and otherwise the occurrence's own ID. */
    FindingId idOf(Occurrence occurrence) {
        return entriesFor(occurrence)
                .findFirst()
                .map(AcceptedFinding::id)
                .filter(FindingId::isWildcard)
                .orElse(occurrence.id());
    }

    /** A run that hangs, leaves the simulation or misuses the API tests nothing, so its failure cannot be accepted. */
    private static boolean isPossible(Occurrence occurrence) {
        FailureType type = FailureType.of(occurrence.failure().violation());
        return type != FailureType.HANG && !type.isLimitOfSimulator() && !FailureKind.isMisuse(occurrence.failure());
    }

    /** Returns whether the most precise entry for an occurrence has a qualifier. */
    public boolean has(Occurrence occurrence, Qualifier qualifier) {
        return entriesFor(occurrence).limit(1).anyMatch(entry -> entry.has(qualifier));
    }

    /** Returns why the entry that names an occurrence does not accept it, or an empty string. */
    public String objectionTo(Occurrence occurrence) {
        if (!hasEntryFor(occurrence) || accepts(occurrence) || !isPossible(occurrence)) {
            return "";
        }
        return entriesFor(occurrence).allMatch(AcceptedFinding::isImprecise)
                ? "its entry in " + AcceptedFile.NAME + " could also hide another bug; refine it with "
                        + SimOption.ACCEPT
                : "accepted only after faults, but now occurs without any";
    }

    /**
     * Returns whether a finding is accepted. Any other finding fails the build, in every kind of run.
     *
     * @param entries the entries of the file that name the finding
     * @param acceptsAll whether {@code -Dsim.accept} is set
     */
    public static boolean decide(Stream<AcceptedFinding> entries, boolean followsFault, boolean acceptsAll) {
        return acceptsAll
                || entries.anyMatch(
                        entry -> !entry.isImprecise() && (followsFault || !entry.has(Qualifier.AFTER_FAULTS)));
    }

    public boolean accepts(Occurrence occurrence) {
        return isPossible(occurrence) && decide(entriesFor(occurrence), occurrence.followsFault(), acceptsAll);
    }

    /** Returns whether a run has reached the end of the test, or a finding that may end every run. */
    public boolean isComplete(RunResult run) {
        return run.hasPassed()
                || (!isEmpty()
                        && Occurrence.failuresOf(run).stream().anyMatch(each -> has(each, Qualifier.ENDS_EVERY_RUN)));
    }

    public boolean acceptsFailureOf(RunResult run) {
        return !isEmpty()
                && run.failure() != null
                && Occurrence.failuresOf(run).stream().allMatch(this::accepts);
    }

    /** Returns whether {@code -Dsim.accept} could save a finding only by writing a wildcard, which would also cover new bugs. */
    boolean needsWildcard(Finding accepted) {
        return accepted.id.isWildcard()
                && !decide(entriesFor(accepted.first), accepted.alwaysFollowsFault(), /* acceptsAll= */ false);
    }

    /** Returns the line of the file that would accept a finding. */
    String lineFor(Finding finding) {
        return AcceptedFile.FINDING + " " + newEntryFor(finding);
    }

    private AcceptedFinding newEntryFor(Finding finding) {
        Set<Qualifier> qualifiers = finding.alwaysFollowsFault() ? Set.of(Qualifier.AFTER_FAULTS) : Set.of();
        return new AcceptedFinding(test, finding.id, qualifiers, scope);
    }

    /**
     * Writes findings to the file if {@code -Dsim.accept} is set, and replaces the entries of earlier versions that have covered them.
     *
     * @param named the entries that have named each finding
     * @return the lines for the summary
     */
    List<String> save(List<Finding> accepted, SetMultimap<FindingId, AcceptedFinding> named) {
        if (!acceptsAll || accepted.isEmpty()) {
            return List.of();
        }
        Set<AcceptedFinding> imprecise = accepted.stream()
                .flatMap(each -> named.get(each.id).stream())
                .filter(entry -> entry.isImprecise() || accepted.stream().noneMatch(each -> entry.names(each.id)))
                .collect(ImmutableSet.toImmutableSet());
        AcceptedFile.update(top, file -> {
            for (Finding each : accepted) {
                file.addFinding(
                        newEntryFor(each), Sets.intersection(named.get(each.id), imprecise), each.first.summary());
            }
            file.removeFindings(imprecise);
        });
        List<String> lines = new ArrayList<>();
        long added =
                accepted.stream().filter(each -> !named.containsKey(each.id)).count();
        if (added > 0) {
            lines.add("Added " + Quantities.count(added, "finding") + " to " + AcceptedFile.NAME);
        }
        imprecise.forEach(entry -> lines.add("Refined the entry " + entry.id() + " in " + AcceptedFile.NAME));
        return lines;
    }
}
