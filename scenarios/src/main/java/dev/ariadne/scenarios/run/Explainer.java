package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.oracle.Promises;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.harness.ParallelTrials;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Cuts plans that fail down to what the failure needs, and says on one screen what led to it. */
final class Explainer {
    /** Runs that cutting a plan down may take. */
    private static final int TRIALS_MAX = 1_500;

    /** Kinds of failures that are explained at once; who has more will mend these first. */
    private static final int KINDS_MAX = 3;

    /** What is left out may let the same happen later; that much later, in nanoseconds and beside the time it took before. */
    private static final long LATER_NANOS = 1_000_000_000L;

    /** Of more faults nobody asks what each is for. */
    private static final int FAULTS_MAX = 8;

    /** What it may take to see whether all faults that are left are needed, where a run takes seconds. */
    private static final long AFTERWARDS_NANOS = 10_000_000_000L;

    /**
     * Under these settings of our own store few operations lead to snapshots, transfers of them and new segments. Under the usual ones a
     * failure that takes a snapshot takes sixty operations.
     */
    private static final List<Map.Entry<Knob, String>> TIGHT = List.of(
            Map.entry(Knob.SNAPSHOT_ENTRIES, "5"),
            Map.entry(Knob.CATCH_UP_ENTRIES, "0"),
            Map.entry(Knob.CHUNK_BYTES, "64"),
            Map.entry(Knob.SEGMENT_BYTES, "256"));

    private final PrintWriter out;
    private final PrintWriter err;
    private final long secondsMax;

    /** @param secondsMax for how long a plan is cut down at most; what is left then is shown */
    Explainer(PrintWriter out, PrintWriter err, long secondsMax) {
        this.out = out;
        this.err = err;
        this.secondsMax = secondsMax;
    }

    /** Cuts a plan down that fails with a violation, for as long as it still fails in the same way. */
    Plan shrink(Plan whole, Violation violation) {
        long deadline = System.nanoTime() + secondsMax * 1_000_000_000L;
        long until = violation.at() + violation.at() / 2 + LATER_NANOS;
        ShrinkProgress progress = new ShrinkProgress(err, whole, secondsMax);
        BooleanSupplier isOver = () -> {
            progress.show();
            return System.nanoTime() >= deadline;
        };
        Predicate<Plan> fails =
                plan -> !isOver.getAsBoolean() && FailureKinds.areAlike(Run.violation(plan, until, isOver), violation);
        Plan first = firstCut(whole, violation, fails);
        try (ParallelTrials trials = new ParallelTrials(
                plan -> plan.equals(first) || fails.test(plan),
                Runtime.getRuntime().availableProcessors())) {
            return Shrinker.shrink(
                    first,
                    (plan, next) -> {
                        boolean alike = trials.fails(plan, next);
                        if (alike) {
                            progress.left(plan);
                        }
                        return alike;
                    },
                    TRIALS_MAX);
        } finally {
            progress.clear();
        }
    }

    /** The plan up to its violation, with settings that make much of few operations, if it still fails so. */
    private static Plan firstCut(Plan whole, Violation violation, Predicate<Plan> fails) {
        Plan early = untilThen(whole, violation);
        return Stream.of(tightened(early, TIGHT), tightened(early, TIGHT.subList(0, 1)), early)
                .distinct()
                .filter(plan -> plan.equals(whole) || fails.test(plan))
                .findFirst()
                .orElse(whole);
    }

    private static Plan tightened(Plan plan, List<Map.Entry<Knob, String>> settings) {
        SortedMap<String, String> knobs = new TreeMap<>(plan.knobs());
        settings.forEach(setting -> knobs.replace(setting.getKey().text(), setting.getValue()));
        return new Plan(plan.scenario(), plan.seed(), knobs, plan.faults(), plan.operations());
    }

    /** What was planned for later than the violation had no part in it. */
    private static Plan untilThen(Plan plan, Violation violation) {
        return plan.withFaults(plan.faults().stream()
                        .filter(fault -> fault.at() <= violation.at())
                        .toList())
                .withOperations(plan.operations().stream()
                        .filter(operation -> operation.at() <= violation.at())
                        .toList());
    }

    /** Explains the first failure of each kind. */
    void explainKinds(PlanSource scenario, FailureKinds kinds) throws IOException {
        List<FailureKinds.Kind> first = kinds.kinds();
        for (FailureKinds.Kind kind : first.subList(0, Math.min(KINDS_MAX, first.size()))) {
            explain(scenario.plan(kind.seed()), kind.violation());
        }
        if (first.size() > KINDS_MAX) {
            out.println();
            out.println("Only " + KINDS_MAX + " kinds are explained; use 'replay --shrink' for the others.");
            out.flush();
        }
    }

    /** Explains the failure of a seed: with the smallest plan that can be found in time, which is kept in a file. */
    void explain(Plan whole, Violation violation) throws IOException {
        Map<TimedFault, Violation> otherwise = new LinkedHashMap<>();
        Plan smallest = whole;
        if (secondsMax > 0) {
            Plan shrunk = shrink(whole, violation);
            long deadline = System.nanoTime() + AFTERWARDS_NANOS;
            smallest = withNeededFaults(shrunk, violation, otherwise, () -> System.nanoTime() >= deadline);
        }
        Path file = save(smallest);
        Chronicle chronicle = new Chronicle();
        RunReport report = Run.of(smallest, new Trace(chronicle));
        Violation again = report.violation();
        out.println();
        if (again == null) {
            out.println("seed " + whole.seed() + " did not fail again with " + file
                    + ": the run is not deterministic; use 'prove' to find the cause");
            return;
        }
        out.printf(Locale.ROOT, "%s, seed %d%n", again.oracle(), whole.seed());
        Explanation explanation = new Explanation(chronicle);
        otherwise.forEach((fault, other) ->
                explanation.otherwise(fault, other.oracle() + " fails, at " + Sentences.time(other.at()) + " ms"));
        explanation.lines(Promises.of(again.oracle()), smallest, whole).forEach(out::println);
        out.println();
        out.println("replay: " + Launcher.command() + " replay --plan " + file);
        out.println("draw:   " + Launcher.command() + " replay --plan " + file + " --html failure.html");
        out.println("debug:  " + Launcher.command() + " replay --plan " + file + " --stop-at "
                + (chronicle.events().size() - 1));
        out.flush();
    }

    /**
     * Leaves out what there was no time for, if few faults are left.
     *
     * @param otherwise takes what fails without each fault instead
     */
    private static Plan withNeededFaults(
            Plan plan, Violation violation, Map<TimedFault, Violation> otherwise, BooleanSupplier isOver) {
        if (plan.faults().size() > FAULTS_MAX) {
            return plan;
        }
        for (TimedFault fault : plan.faults()) {
            List<TimedFault> others = new ArrayList<>(plan.faults());
            others.remove(fault);
            Plan without = plan.withFaults(others);
            Violation other = Run.violation(without, Long.MAX_VALUE, isOver);
            if (FailureKinds.areAlike(other, violation)) {
                otherwise.clear();
                return withNeededFaults(without, violation, otherwise, isOver);
            }
            if (other != null) {
                otherwise.put(fault, other);
            }
        }
        return plan;
    }

    private static Path save(Plan plan) throws IOException {
        Path folder = folder();
        Files.createDirectories(folder);
        Path file = folder.resolve(plan.scenario() + "-" + plan.seed() + ".plan");
        Files.writeString(file, PlanText.write(plan));
        Path here = Path.of("").toAbsolutePath();
        return file.startsWith(here) ? here.relativize(file) : file;
    }

    private static Path folder() {
        try {
            return Checkout.ofThisProgram().root().resolve("scenarios/target/failures");
        } catch (UsageException installed) {
            return Path.of(System.getProperty("java.io.tmpdir"), "ariadne-failures");
        }
    }
}
