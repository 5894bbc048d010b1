package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.KnownFindings;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Search;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The findings of one test that its team has accepted. Any thread may use this object. */
public final class Acceptance {
    private final Path top;
    private final String test;
    private final boolean acceptsAll;

    private final Map<FindingId, Set<Qualifier>> entries = new LinkedHashMap<>();

    /** With {@code -Dsim.all}, the user wants to accept flaky tests, which must not hide the failure of a simulation. */
    public static Acceptance ofSearch(Runner runner, Options options) {
        boolean acceptsAll = options.isOn(SimOption.ACCEPT, false)
                && options.get(SimOption.ALL).orElse("false").equals("false");
        return new Acceptance(runner, options, runner.isUsersTest() && acceptsAll);
    }

    /** The finding that a plan has shown must not occur again, even if it is still in the file. */
    public static Acceptance ofReplay(Runner runner, Options options, Plan plan) {
        Acceptance others = new Acceptance(runner, options, /* acceptsAll= */ false);
        FindingId.of(plan).ifPresent(id -> others.entries.keySet().removeAll(List.of(id, id.withAnyEvidence())));
        return others;
    }

    private Acceptance(Runner runner, Options options, boolean acceptsAll) {
        this.acceptsAll = acceptsAll;
        top = options.get(SimOption.TOP).map(Path::of).orElse(runner.folder.base());
        test = runner.folder.test().replaceAll("[\\s#]", "_");
        if (runner.isUsersTest()) {
            entries.putAll(new AcceptedFile(top).findingsOf(test));
        }
    }

    /** Returns whether no finding of this test can be an accepted one. */
    public boolean isEmpty() {
        return entries.isEmpty() && !acceptsAll;
    }

    public Set<FindingId> entries() {
        return entries.keySet();
    }

    /** Returns the entry of the file that names a finding. */
    public Optional<FindingId> entryFor(FindingId id) {
        return Stream.of(id, id.withAnyEvidence()).filter(entries::containsKey).findFirst();
    }

    /** A run that hangs, leaves the simulation or misuses the API tests nothing, so its failure cannot be accepted. */
    private static boolean isPossible(Occurrence occurrence) {
        FailureType type = FailureType.of(occurrence.failure().violation());
        return type != FailureType.HANG && !type.isLimitOfSimulator() && !FailureKind.isMisuse(occurrence.failure());
    }

    /** Returns whether the entry for a finding has a qualifier. */
    public boolean has(FindingId id, Qualifier qualifier) {
        return entries.getOrDefault(entryFor(id).orElse(id), Set.of()).contains(qualifier);
    }

    private boolean isListed(FindingId id, boolean followsFault) {
        return entryFor(id).isPresent() && (followsFault || !has(id, Qualifier.AFTER_FAULTS));
    }

    public boolean accepts(Occurrence occurrence) {
        return (acceptsAll || isListed(occurrence.id(), occurrence.followsFault())) && isPossible(occurrence);
    }

    /** Returns whether a run has reached the end of the test, or a finding that may end every run. */
    public boolean isComplete(RunResult run) {
        return run.hasPassed()
                || (!isEmpty()
                        && Occurrence.failuresOf(run).stream()
                                .anyMatch(each -> has(each.id(), Qualifier.ENDS_EVERY_RUN)));
    }

    public boolean acceptsFailureOf(RunResult run) {
        return !isEmpty()
                && run.failure() != null
                && Occurrence.failuresOf(run).stream().allMatch(this::accepts);
    }

    /** Returns the run to perform instead of one that has ended at an accepted finding, or has passed a finding that is not accepted. */
    public Optional<RunSpec> revise(RunSpec spec, RunResult run) {
        Map<String, String> knobs = new TreeMap<>(spec.given().knobs());
        if (isEmpty() && !knobs.containsValue(KnownFindings.ACCEPTED)) {
            return Optional.empty();
        }
        for (Occurrence occurrence : Occurrence.allOf(run)) {
            if (!accepts(occurrence)) {
                occurrence
                        .knob()
                        .ifPresent(knob -> knobs.replace(knob, KnownFindings.ACCEPTED, KnownFindings.REJECTED));
                occurrence
                        .knobOfStrictWarning()
                        .filter(any -> acceptsFailureOf(run))
                        .ifPresent(knob -> knobs.put(knob, KnownFindings.REJECTED));
            } else if (occurrence.passed() != null) {
                occurrence.knob().ifPresent(knob -> knobs.replace(knob, "true", KnownFindings.ACCEPTED));
            } else {
                knobOf(run, entryFor(occurrence.id()).orElse(occurrence.id()))
                        .ifPresent(knob -> knobs.putIfAbsent(knob, KnownFindings.ACCEPTED));
            }
        }
        return knobs.equals(spec.given().knobs()) ? Optional.empty() : Optional.of(spec.withKnobs(knobs));
    }

    /** Performs one run, which continues past the accepted findings wherever it can. */
    public RunResult run(Runner runner, RunSpec spec, Supplier<Trace> traces) {
        List<RunResult> results = new ArrayList<>();
        Search.of(runner, List.of(spec), results::add).revising(this::revise).run(1, traces);
        return results.get(0);
    }

    /** Returns the knob with which a run would continue past its failure, if it can. */
    static Optional<String> knobOf(RunResult failed, FindingId id) {
        return failed instanceof Ended ended
                ? Simulator.of(ended.sim()).alarms().verdict().newFinding(id.isWildcard())
                : Optional.empty();
    }

    /** Returns whether {@code -Dsim.accept} could save a finding only by writing a wildcard, which would also cover new bugs. */
    boolean needsWildcard(Finding accepted) {
        return accepted.id.isWildcard() && !isListed(accepted.id, accepted.alwaysFollowsFault());
    }

    /** Returns the line of the file that would accept a finding. */
    String lineFor(Finding finding) {
        Set<Qualifier> qualifiers = finding.alwaysFollowsFault() ? Set.of(Qualifier.AFTER_FAULTS) : Set.of();
        return AcceptedFile.FINDING + " "
                + AcceptedFile.entryOf(test, finding.id, qualifiers).test();
    }

    /** Writes findings to the file if {@code -Dsim.accept} is set, and returns the number of new entries. */
    long save(List<Finding> accepted) {
        if (!acceptsAll || accepted.isEmpty()) {
            return 0;
        }
        AcceptedFile.update(
                top,
                file -> accepted.forEach(
                        each -> file.addFinding(test, each.id, each.alwaysFollowsFault(), each.first.summary())));
        return accepted.stream().filter(each -> !entries.containsKey(each.id)).count();
    }
}
