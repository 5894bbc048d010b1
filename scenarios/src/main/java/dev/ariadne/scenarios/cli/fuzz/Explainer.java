package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.cli.support.UsageException;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.oracle.Promises;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.planted.Checkout;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.ScenarioRun;
import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.batch.PlanShrinker;
import dev.ariadne.sim.batch.ProgressLine;
import dev.ariadne.sim.harness.TimeLimit;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shrinks failing plans, and explains on one screen how each failure came about. */
final class Explainer {
    /** The maximum number of kinds of failure to explain. If there are more, the user can fix these first. */
    private static final int KINDS_MAX = 3;

    /**
     * Limits how much shrinking may delay a failure. If the original plan fails at time t, a shrunk plan must fail by
     * 1.5 t plus this many nanoseconds.
     */
    private static final long LATER_NANOS = 1_000_000_000L;

    /**
     * If more than this many faults remain after shrinking, the report does not describe what happens when each of them
     * is removed.
     */
    private static final int FAULTS_MAX = 8;

    /**
     * The extra time allowed for checking that all remaining faults are necessary. It matters when a single run takes
     * seconds.
     */
    private static final Duration AFTERWARDS = Duration.ofSeconds(10);

    /**
     * Settings that make our store take snapshots, transfer snapshots and start new segments after only a few
     * operations. With the default settings, a failure that involves a snapshot takes sixty operations.
     */
    private static final List<Map.Entry<Knob, String>> TIGHT = List.of(
            Map.entry(Knob.SNAPSHOT_ENTRIES, "5"),
            Map.entry(Knob.CATCH_UP_ENTRIES, "0"),
            Map.entry(Knob.CHUNK_BYTES, "64"),
            Map.entry(Knob.SEGMENT_BYTES, "256"));

    private final PrintWriter out;
    private final PrintWriter err;
    private final long secondsMax;

    /** @param secondsMax the time limit for shrinking, after which the smallest plan so far is shown */
    Explainer(PrintWriter out, PrintWriter err, long secondsMax) {
        this.out = out;
        this.err = err;
        this.secondsMax = secondsMax;
    }

    /** Shrinks a failing plan for as long as it still fails in the same way. */
    Plan shrink(Plan whole, Violation violation) {
        TimeLimit limit = new TimeLimit(Duration.ofSeconds(secondsMax));
        long until = violation.at() + violation.at() / 2 + LATER_NANOS;
        ProgressLine progress = new ProgressLine(0, err);
        // It is null after shrinking, when obsolete trials may continue for a while.
        AtomicReference<@Nullable Plan> smallest = new AtomicReference<>(whole);
        progress.show(progress(whole, limit));
        BooleanSupplier isOver = () -> {
            Plan left = smallest.get();
            if (left != null && progress.isDue()) {
                progress.show(progress(left, limit));
            }
            return limit.isOver();
        };
        PlanShrinker shrinker = new PlanShrinker(
                plan -> areAlike(Run.violation(plan, until, isOver), violation), isOver, smallest::set);
        try {
            Plan first = firstCut(whole, violation, shrinker::fails);
            return shrinker.shrink(first, Runtime.getRuntime().availableProcessors());
        } finally {
            smallest.set(null);
            progress.clear();
        }
    }

    private static String progress(Plan plan, TimeLimit limit) {
        return "shrinking the plan of seed " + plan.seed() + ": "
                + plan.faults().size() + " faults, " + plan.operations().size() + " operations left, "
                + limit.elapsed().toSeconds() + " of at most " + limit.limit().toSeconds() + " s";
    }

    private static boolean areAlike(@Nullable Violation found, Violation original) {
        return found != null && original.kind().isAlike(found.kind());
    }

    /**
     * Truncates the plan at the time of its violation. Also applies the {@link #TIGHT} settings, if the plan still
     * fails with them.
     */
    private static Plan firstCut(Plan whole, Violation violation, Predicate<Plan> fails) {
        Plan early = whole.upTo(violation.at());
        return Stream.of(tightened(early, TIGHT), tightened(early, TIGHT.subList(0, 1)), early)
                .distinct()
                .filter(plan -> plan.equals(whole) || fails.test(plan))
                .findFirst()
                .orElse(whole);
    }

    private static Plan tightened(Plan plan, List<Map.Entry<Knob, String>> settings) {
        SortedMap<String, String> knobs = new TreeMap<>(plan.knobs());
        settings.forEach(setting -> knobs.replace(setting.getKey().text(), setting.getValue()));
        return plan.withKnobs(knobs);
    }

    /** Explains the first failure of each kind. */
    void explainKinds(List<Group<ScenarioRun>> groups) throws IOException {
        for (Group<ScenarioRun> group : groups.subList(0, Math.min(KINDS_MAX, groups.size()))) {
            explain(
                    group.first().plan(),
                    Objects.requireNonNull(group.first().report().violation()));
        }
        if (groups.size() > KINDS_MAX) {
            out.println();
            out.println("Only " + KINDS_MAX + " kinds are explained; use 'replay --shrink' for the others.");
            out.flush();
        }
    }

    /**
     * Explains the failure of a seed with the smallest plan that can be found in time, and saves that plan to a file.
     */
    void explain(Plan whole, Violation violation) throws IOException {
        Map<TimedFault, Violation> otherwise = new LinkedHashMap<>();
        Plan smallest = whole;
        if (secondsMax > 0) {
            Plan shrunk = shrink(whole, violation);
            smallest = withNeededFaults(shrunk, violation, otherwise, new TimeLimit(AFTERWARDS)::isOver);
        }
        Path file = save(smallest, folder(), whole.reseeds().isEmpty() ? "" : suffix(smallest));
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
        out.println("render: " + Launcher.command() + " replay --plan " + file + " --html failure.html");
        out.println("debug:  " + Launcher.command() + " replay --plan " + file + " --stop-at "
                + (chronicle.events().size() - 1));
        out.flush();
    }

    /**
     * Removes unnecessary faults that remain because shrinking ran out of time. Does nothing if more than
     * {@link #FAULTS_MAX} faults remain.
     *
     * @param otherwise receives, for each fault, the different failure that occurs if that fault is removed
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
            if (areAlike(other, violation)) {
                otherwise.clear();
                return withNeededFaults(without, violation, otherwise, isOver);
            }
            if (other != null) {
                otherwise.put(fault, other);
            }
        }
        return plan;
    }

    /** Saves the plan of a guided run in the given folder, or next to the other failing plans if the folder is null. */
    static Path saveWhole(Plan plan, @Nullable Path folder) {
        try {
            return save(plan, folder == null ? folder() : folder, suffix(plan));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a file name suffix that distinguishes the plans that a guided search has derived from the same seed. */
    private static String suffix(Plan plan) {
        return "-" + HexFormat.of().toHexDigits(PlanText.write(plan).hashCode());
    }

    private static Path save(Plan plan, Path folder, String suffix) throws IOException {
        Files.createDirectories(folder);
        Path file = folder.resolve(plan.scenario() + "-" + plan.seed() + suffix + ".plan");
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
