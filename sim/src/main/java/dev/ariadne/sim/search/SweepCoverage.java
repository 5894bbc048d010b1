package dev.ariadne.sim.search;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.Timeouts.Timeout;
import dev.ariadne.sim.search.StageCounts.StageReport;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Adds up what a batch with a {@link Sweep} has tried, and what it has not. */
public final class SweepCoverage {
    private static final Comparator<StackTraceElement> BY_LINE = Comparator.comparing(
                    (StackTraceElement frame) -> String.valueOf(frame.getFileName()))
            .thenComparingInt(StackTraceElement::getLineNumber);

    private final Map<String, StepReport> steps = new LinkedHashMap<>();
    private final Map<StackTraceElement, Long> timeouts = new LinkedHashMap<>();
    private final Set<StackTraceElement> expired = new LinkedHashSet<>();
    private final Set<String> classes = new TreeSet<>();
    private final BitSet handlers = new BitSet();
    private final Set<String> requestedKinds = new TreeSet<>();
    private final Set<String> sweptKinds = new TreeSet<>();
    private long longestOutage;
    private int runs;
    private int trials;

    /** The names of the faults that have begun at a step, and of the other faults that suit it. */
    public record StepReport(Step step, SortedSet<String> tried, SortedSet<String> untried) {}

    /** A wait in the user's code whose time never ran out. */
    public record UnexpiredTimeout(StackTraceElement line, long nanos) {}

    /**
     * The coverage of a batch.
     *
     * @param runs the runs that the sweep has chosen
     * @param runsLeft an estimate of the further runs, including random seeds, after which the first round would be complete
     * @param longestOutage in nanoseconds
     * @param unusedHandlers the catch clauses that never ran, in the classes of the user's code that the test has used
     * @param randomKinds the requested kinds of faults that only the random seeds inject
     */
    public record Report(
            int runs,
            boolean isComplete,
            long runsLeft,
            List<StageReport> stages,
            List<StepReport> steps,
            long longestOutage,
            List<UnexpiredTimeout> unexpiredTimeouts,
            List<StackTraceElement> unusedHandlers,
            List<String> randomKinds) {}

    SweepCoverage() {}

    void planned(Trial trial) {
        trial.lines().forEach(line -> sweptKinds.add(line.kind()));
        Trial.Goal goal = trial.goal();
        if (goal != null && !reportOf(goal).tried.contains(goal.label())) {
            reportOf(goal).untried.add(goal.label());
        }
    }

    void tried(Trial trial) {
        trials++;
        Trial.Goal goal = trial.goal();
        if (goal != null) {
            reportOf(goal).untried.remove(goal.label());
            reportOf(goal).tried.add(goal.label());
        }
    }

    private StepReport reportOf(Trial.Goal goal) {
        return steps.computeIfAbsent(
                goal.step().id(), any -> new StepReport(goal.step(), new TreeSet<>(), new TreeSet<>()));
    }

    void countOwnRun() {
        runs++;
    }

    /** Adds any run of the batch, including one with random faults. */
    void add(Survey run) {
        longestOutage = Math.max(longestOutage, run.faults().longestOutage(run.end()));
        run.faults()
                .windows()
                .forEach(window -> requestedKinds.addAll(window.space().kinds()));
        handlers.or(run.schedule().handlersThatRan());
        for (Timeout timeout : run.schedule().timeouts().all()) {
            StackTraceElement line = timeout.line();
            if (line != null) {
                timeouts.merge(line, timeout.nanos(), Math::max);
                if (timeout.hasExpired()) {
                    expired.add(line);
                }
            }
        }
    }

    /** Adds the classes that a run without faults has used. Only their error handlers are reported. */
    void addClassesOf(Survey calm) {
        calm.schedule().reachedClasses().forEach(name -> classes.add(outermost(name)));
    }

    private static String outermost(String className) {
        return className.replaceFirst("\\$.*", "");
    }

    Report report(long allRuns, int trialsLeft, boolean isComplete, List<StageReport> stages) {
        Set<String> ran = new TreeSet<>();
        handlers.stream().forEach(index -> ran.add(SourceLine.at(index).frame().toString()));
        return new Report(
                runs,
                isComplete,
                (long) Math.ceil((double) trialsLeft * allRuns / Math.max(1, trials)),
                stages,
                List.copyOf(steps.values()),
                longestOutage,
                timeouts.entrySet().stream()
                        .filter(entry -> !expired.contains(entry.getKey()))
                        .map(entry -> new UnexpiredTimeout(entry.getKey(), entry.getValue()))
                        .sorted(Comparator.comparing(UnexpiredTimeout::line, BY_LINE))
                        .toList(),
                SourceLine.handlers().stream()
                        .map(SourceLine::frame)
                        .filter(frame ->
                                classes.contains(outermost(frame.getClassName())) && !ran.contains(frame.toString()))
                        .distinct()
                        .sorted(BY_LINE)
                        .toList(),
                requestedKinds.stream()
                        .filter(kind -> !sweptKinds.contains(kind))
                        .toList());
    }
}
