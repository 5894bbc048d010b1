package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.engine.cause.Reruns.Detail;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.observe.ThreadState;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Collects the evidence for one failing run, and tests its possible causes. The cheapest and most useful runs come first, because the budget can end at any time. */
public final class Investigation {
    private static final int FAULTS_MAX = 3;

    /** These patterns come from the history of a server or a rollout. No intervention can change only them, so they are evidence and never the cause. */
    private static final Set<Cause.Kind> ANOMALIES = EnumSet.of(
            Cause.Kind.LOST_UPDATE, Cause.Kind.EXPIRED_LOCK, Cause.Kind.DUAL_WRITE, Cause.Kind.MIXED_VERSIONS);

    private final Chronicle run;
    private final List<TimedFault> switchLines;
    private final Reruns reruns;
    private final Differences differences;
    private final FaultEffects effects;

    /** One for each of the last faults that the failure needs, the latest first. */
    private final List<Experiment> experiments = new ArrayList<>();

    private final Interventions interventions;
    private final Optional<Cause> switches;
    private Optional<Cause> cause = Optional.empty();
    private Optional<Cause> anomaly = Optional.empty();
    private Optional<Section> lostState = Optional.empty();

    private Investigation(
            Chronicle run, Plan plan, Optional<Cause> switches, Reruns reruns, SourceFile.Finder sources) {
        this.run = run;
        this.reruns = reruns;
        this.switches = switches;
        switchLines = Switches.of(plan);
        differences = new Differences(run, sources);
        effects = new FaultEffects(run, Switches.otherFaults(plan));
        interventions = new Interventions(run, experiments, reruns);
    }

    /**
     * Removes each of the last faults, and tests the possible causes.
     *
     * @param plan the run's plan up to its failure
     * @param switches the result of {@link Races#find}
     */
    public static Investigation begin(
            Chronicle run, Plan plan, Optional<Cause> switches, Reruns reruns, SourceFile.Finder sources) {
        Investigation investigation = new Investigation(run, plan, switches, reruns, sources);
        investigation.removeEach(Switches.otherFaults(plan));
        investigation.testHypotheses();
        return investigation;
    }

    private void removeEach(List<TimedFault> faults) {
        for (TimedFault line : Iterables.limit(Lists.reverse(faults), 2 * FAULTS_MAX)) {
            remove(
                    ListedFault.of(line, run),
                    InjectedFault.of(line, run),
                    () -> reruns.replacing(Detail.EVENTS, line, List.of()));
        }
        for (ScriptedFault fault : Iterables.limit(Lists.reverse(ListedFault.scriptedIn(run)), 2 * FAULTS_MAX)) {
            remove(
                    ListedFault.of(fault),
                    InjectedFault.of(fault),
                    () -> reruns.with(Detail.EVENTS, trace -> trace.omittingScriptedFault(fault.number())));
        }
    }

    private void remove(ListedFault listed, InjectedFault fault, Supplier<Reruns.Rerun> removal) {
        Reruns.Rerun without = experiments.size() < FAULTS_MAX ? removal.get() : Reruns.Rerun.unknown();
        if (without.passes()) {
            differences.addUndisturbed(without.chronicle());
            experiments.add(new Experiment(listed, fault, without.chronicle(), reruns, differences::add));
        }
    }

    private void testHypotheses() {
        List<Cause> patterns = Patterns.of(run);
        cause = switches.filter(Cause::concernsFailure)
                .or(() -> interventions.confirm(patterns).filter(this::survivesControl));
        anomaly = patterns.stream()
                .filter(pattern -> ANOMALIES.contains(pattern.kind()))
                .findFirst()
                .filter(pattern -> !isUsual(pattern.kind()));
        // The search for lost state loads all classes again.
        boolean isNeedless = cause.isPresent() || (anomaly.isPresent() && reruns.areSlow());
        lostState = isNeedless ? Optional.empty() : RestartedState.find(run, reruns);
    }

    /** The interventions for a lost response and for a pause include a control of their own. */
    private boolean survivesControl(Cause found) {
        long end = LongStream.concat(
                        found.activities().stream().mapToLong(Activity::time),
                        experiments.stream().mapToLong(each -> each.fault.time()))
                .reduce(found.time(), Math::max);
        return found.kind() == Cause.Kind.LOST_RESPONSE
                || found.kind() == Cause.Kind.PAUSE
                || reruns.failsWithOtherChoicesAfter(end);
    }

    private boolean isUsual(Cause.Kind kind) {
        return !experiments.isEmpty()
                && experiments.stream()
                        .allMatch(each ->
                                Patterns.inVariant(each.undisturbed).stream().anyMatch(other -> other.kind() == kind));
    }

    /** Returns whether a cause is confirmed, a server has seen an anomaly, or the failure needs a loss of state. */
    public boolean isExplained() {
        return cause.isPresent() || anomaly.isPresent() || lostState.isPresent();
    }

    /**
     * Shortens and moves the faults, and collects the evidence. If runs are slow, those many variants are worth their time only without a cause.
     *
     * @param failure the exception of the failure
     * @param isShown selects the frames of the program and its libraries
     */
    public Conclusion conclude(Throwable failure, Predicate<StackTraceElement> isShown) {
        Optional<Conclusion.PassingRun> unswitched = removeLastSwitch();
        if (cause.isEmpty() || !reruns.areSlow()) {
            experiments.forEach(Experiment::shorten);
            // A planned thread switch would miss its target if a fault were moved.
            if (switchLines.isEmpty()) {
                experiments.forEach(Experiment::move);
            }
        }
        Optional<Conclusion.PassingRun> passing =
                unswitched.or(() -> experiments.stream().findFirst().map(Experiment::nearest));
        Optional<Cause> confirmed = lostState.isPresent() ? cause : cause.or(interventions::halfDoneOperation);

        Map<ListedFault, List<String>> notes = new LinkedHashMap<>();
        List<String> results = new ArrayList<>();
        for (Experiment experiment : Lists.reverse(experiments)) {
            List<String> lines = new Observations(run, experiment).lines();
            notes.put(experiment.listed, lines);
            results.add(experiment.summary());
            lines.forEach(line -> results.add("  " + line));
        }
        effects.addPlaces(notes);
        // A comparison with a passing run says more about an exception than its time does.
        if (!differences.hasPassingRun()) {
            differences.omit(effects.exceptions(List.of()).activities());
        }
        ThreadStacks stacks = new ThreadStacks(run, failure, isShown);
        // Wrong data is found long after its cause, when the threads are idle.
        List<Section> evidence = new ArrayList<>(
                DisputedValues.wrongData(run).isPresent()
                        ? List.of()
                        : stacks.sections(passing.map(Conclusion.PassingRun::chronicle)));
        evidence.addAll(history(failure, stacks.failingThread(), confirmed));
        evidence.add(0, effects.exceptions(Section.keyActivities(evidence, confirmed)));
        evidence.removeIf(section -> section.lines().isEmpty());
        return new Conclusion(notes, evidence, confirmed, switches, results, passing.orElse(null));
    }

    private Optional<Conclusion.PassingRun> removeLastSwitch() {
        Reruns.Rerun without = switchLines.isEmpty()
                ? Reruns.Rerun.unknown()
                : reruns.replacing(Detail.EVENTS, switchLines.get(switchLines.size() - 1), List.of());
        if (!without.passes()) {
            return Optional.empty();
        }
        differences.addUndisturbed(without.chronicle());
        return Optional.of(new Conclusion.PassingRun("Without the last thread switch", without.chronicle()));
    }

    /** Returns the sections about the events before the failure. */
    private List<Section> history(Throwable failure, Optional<ThreadState> failingThread, Optional<Cause> confirmed) {
        List<Section> sections = new ArrayList<>(new OperationHistory(run).sections(failure, failingThread));
        sections.addAll(WrongCommits.sections(
                run, confirmed.or(() -> anomaly).map(Cause::table).isEmpty()));
        if (!(failure instanceof Alarm)) { // the message of a generic check disputes no data
            ValueTrail.of(run, confirmed).ifPresent(sections::add);
        }
        confirmed.ifPresent(any -> differences.omitFailedOperations());
        sections.add(differences.events());
        if (confirmed.isEmpty()) {
            sections.add(differences.methods());
        }
        if (confirmed.isEmpty() && !experiments.isEmpty()) {
            Experiment last = experiments.get(0);
            // A crash can undo a call that both runs have recorded, so that they show no difference.
            FirstDifference.find(run, last.nearest().chronicle(), last.fault)
                    .or(() -> FirstDifference.find(run, last.undisturbed, last.fault))
                    .ifPresent(sections::add);
        }
        lostState.ifPresent(sections::add);
        anomaly.ifPresent(seen -> sections.add(Section.of(Section.Kind.ANOMALY, "Anomaly:", seen)));
        switches.filter(found -> !found.concernsFailure())
                .ifPresent(found ->
                        sections.add(Section.of(Section.Kind.SWITCHES, "Thread switches that led to it:", found)));
        return sections;
    }
}
