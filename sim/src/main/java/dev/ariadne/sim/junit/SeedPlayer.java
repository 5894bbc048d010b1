package dev.ariadne.sim.junit;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.ParallelTrials;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Shrinker;
import dev.ariadne.sim.story.Warnings;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Plays seeds of one test method. */
final class SeedPlayer {
    /** A run that is told is slower than one that is not. */
    private static final int TOLD_HANG_FACTOR = 10;

    private static final long SHRINK_SECONDS = 20;
    private static final int TRIALS_MAX = 1_500;

    private final Class<?> testClass;
    private final Method method;
    private final SimTest settings;
    private final Budget budget;
    private final Stories stories;

    private final String name;
    private final SimTestRun run;

    /** For how many seconds the plan of a failure is cut down; zero for not at all. */
    private long shrinkSeconds;

    /** Statements of which a failure was cut down, which is enough. */
    private final Set<String> cutDown = new HashSet<>();

    SeedPlayer(ExtensionContext context) {
        testClass = context.getRequiredTestClass();
        method = context.getRequiredTestMethod();
        settings = AnnotationSupport.findAnnotation(method, SimTest.class).orElseThrow();
        budget = new Budget(settings.eventsMax(), settings.simulatedSecondsMax() * 1_000_000_000);
        name = Stories.nameOf(context);
        stories = new Stories(name);
        run = new SimTestRun(context, settings.interleaveFields());
    }

    /** Publishes what the runs so far have passed to their {@code TestReporter}. */
    void publishEntries(ExtensionContext context) {
        run.publishEntries(context);
    }

    /** Cuts the plans of failures down from now on, for so many seconds each if it says how many. */
    void shrinkFor(String seconds) {
        boolean isNumber = seconds.matches("\\d{1,5}");
        if (!isNumber && !seconds.isEmpty() && !seconds.equals("true")) {
            throw new BadSettingException("-Dsim.shrink: '" + seconds + "' is no number of seconds");
        }
        shrinkSeconds = isNumber ? Long.parseLong(seconds) : SHRINK_SECONDS;
    }

    /** The plan in a file, as seen from where the build was started. */
    Plan planIn(String file) {
        Path path = ReplayLine.top().resolve(file);
        try {
            return PlanText.read(Files.readString(path));
        } catch (IOException e) {
            throw new BadSettingException("-Dsim.plan: cannot read " + path + ": " + e.getMessage());
        }
    }

    /** The plan in a resource beside the test. */
    Plan planBeside(String resource) {
        try {
            return PlanText.read(String.join("\n", lines(resource)) + "\n");
        } catch (PlanFormatException e) {
            throw new BadSettingException(name() + ": " + resource + ": " + e.getMessage());
        }
    }

    /** As Maven names the test, but with a dot. */
    String name() {
        return name;
    }

    SimTest settings() {
        return settings;
    }

    Stories stories() {
        return stories;
    }

    /** The seeds that once found something. */
    List<Long> regressions() {
        List<Long> seeds = new ArrayList<>();
        for (long seed : settings.regressions()) {
            seeds.add(seed);
        }
        String file = settings.regressionsFile();
        if (!file.isEmpty()) {
            seeds.addAll(Seeds.parseLines(file, lines(file)));
        }
        return seeds;
    }

    private List<String> lines(String resource) {
        try (InputStream in = testClass.getResourceAsStream(resource)) {
            if (in == null) {
                throw new BadSettingException(
                        name() + ": there is no resource " + resource + " beside " + testClass.getName());
            }
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A completed batch. */
    record Played(BatchReport report, SeedOutcomes outcomes) {}

    Played batch(List<Long> seeds) {
        stories.clear();
        return afterWarmUp(seeds, () -> {
            SeedOutcomes outcomes = new SeedOutcomes(new SeedProgress(name(), seeds.size()));
            BatchReport report = Batch.run(
                    run,
                    seeds.stream().mapToLong(seed -> seed).toArray(),
                    budget,
                    Runtime.getRuntime().availableProcessors(),
                    Duration.ofSeconds(settings.hangSeconds()),
                    outcomes);
            return new Played(report, outcomes);
        });
    }

    /** Performs runs, and performs them again if they reveal that the test uses machines. */
    private <T> T afterWarmUp(List<Long> seeds, Supplier<T> runs) {
        T result;
        do {
            warmUp(seeds);
            result = runs.get();
        } while (run.isolateIfNeeded());
        run.throwIfRejected();
        return result;
    }

    /**
     * Plays a seed of a test with machines for nothing: what the JDK sets up when a program needs it first, it sets up for the whole JVM, and
     * the first run would differ from all others.
     */
    private void warmUp(List<Long> seeds) {
        if (run.isIsolated()) {
            Batch.run(
                    run,
                    seeds.stream().limit(1).mapToLong(seed -> seed).toArray(),
                    budget,
                    1,
                    Duration.ofSeconds(settings.hangSeconds()));
        }
    }

    /** Plays one seed with its story, and fails as it does. */
    void replay(long seed) {
        end(afterWarmUp(List.of(seed), () -> playTold(seed, null)));
    }

    /** Plays a plan with its story, and fails as it does. */
    void replay(Plan plan) {
        end(afterWarmUp(List.of(plan.seed()), () -> playTold(plan.seed(), plan)));
    }

    /** Plays a seed twice, and fails where the second run is not the first one again. */
    void repeat(long seed) {
        SeedOutcomes.abortIfSkipped(afterWarmUp(List.of(seed), () -> Sim.play(run, seed, budget, new Trace())));
        new Repetition(
                        name(),
                        (played, trace) -> String.valueOf(
                                Sim.play(run, played, budget, trace).violation()))
                .check(seed);
    }

    private void end(ReplayedRun replay) {
        Sim sim = replay.sim();
        SeedOutcomes.abortIfSkipped(sim);
        Violation violation = sim.violation();
        if (violation != null) {
            throw new SimFailure(tell(replay, violation), sim.checks().where());
        }
        System.out.println(name() + ", seed " + sim.seed() + ": nothing found, " + drawn(sim.plan()) + ", "
                + sim.world().steps() + " events" + System.lineSeparator() + story(sim));
        Warnings.ofRun(sim.warnings()).forEach(System.out::println);
    }

    /** Plays a seed that failed in a batch again, with its story, and fails as it did. */
    void show(SeedFailure failure) {
        if (failure.hash().isEmpty()) { // it hung, or is not deterministic: its story is not the one to be told
            throw new SimFailure(tell(failure), failure.where());
        }
        ReplayedRun replay = playTold(failure.seed(), null);
        Sim sim = replay.sim();
        Violation violation = sim.violation();
        String text = tell(replay, violation == null ? failure.violation() : violation);
        if (!sim.world().trace().hashText().equals(failure.hash())) {
            text += System.lineSeparator() + "not deterministic: in the batch its hash was " + failure.hash();
        }
        stories.write(failure.seed() + ".txt", text + System.lineSeparator());
        throw new SimFailure(text, failure.where());
    }

    /** A failure in two lines: what, and how to see it again. */
    String tell(SeedFailure failure) {
        return failure.violation() + System.lineSeparator() + again(failure.seed());
    }

    /** All that is known of a failure: what, how to see it again, where its page is, and what led to it. */
    private String tell(ReplayedRun replay, Violation violation) {
        Sim sim = replay.sim();
        List<String> lines = new ArrayList<>(List.of(
                violation.toString(),
                again(sim.seed()),
                story(sim),
                "page: " + stories.pathOf(sim.seed() + ".html"),
                "drawn: " + drawn(sim.plan())));
        lines.addAll(Warnings.ofRun(sim.warnings()));
        sim.notes().forEach(note -> lines.add("note: " + note));
        if (sim.violation() != null) {
            lines.add("");
            lines.addAll(smallest(replay, violation).explanation(sim.plan()));
        }
        return String.join(System.lineSeparator(), lines);
    }

    /** The run with what the failure needs alone, if that was asked for; it takes the place of the page and the plan. */
    private ReplayedRun smallest(ReplayedRun replay, Violation violation) {
        Sim sim = replay.sim();
        if (shrinkSeconds == 0 || sim.plan().faults().isEmpty() || !cutDown.add(violation.check())) {
            return replay;
        }
        long deadline = System.nanoTime() + shrinkSeconds * 1_000_000_000;
        System.out.println(
                name() + ": cutting the plan of seed " + sim.seed() + " down, for at most " + shrinkSeconds + " s");
        Plan smaller;
        try (ParallelTrials trials = new ParallelTrials(
                plan -> System.nanoTime() < deadline && fails(plan, violation),
                Runtime.getRuntime().availableProcessors())) {
            smaller = Shrinker.shrink(sim.plan(), trials, TRIALS_MAX);
        }
        return playTold(sim.seed(), smaller);
    }

    private boolean fails(Plan plan, Violation violation) {
        Violation found = Sim.play(run, plan, budget, new Trace()).violation();
        return found != null && found.check().equals(violation.check());
    }

    private String again(long seed) {
        return "again: " + ReplayLine.of(testClass, method, seed);
    }

    private String story(Sim sim) {
        return "story: " + stories.pathOf(sim.seed() + ".trace") + ", hash "
                + sim.world().trace().hashText();
    }

    private static String drawn(Plan plan) {
        String faults = plan.faults().size() + " faults";
        return plan.knobs().isEmpty() ? faults : plan.knobs() + ", " + faults;
    }

    /**
     * Plays a seed and writes its story and its page, what it drew and what it attached.
     *
     * @param plan what takes the place of all that would be drawn; null for what the seed draws
     */
    private ReplayedRun playTold(long seed, @Nullable Plan plan) {
        Chronicle chronicle = new Chronicle();
        Duration hang = Duration.ofSeconds(TOLD_HANG_FACTOR * settings.hangSeconds());
        Sim sim;
        try (Story story = stories.story(seed)) {
            sim = Assertions.assertTimeoutPreemptively(
                    hang,
                    () -> {
                        Trace trace = new Trace(story::add, chronicle);
                        return plan == null ? Sim.play(run, seed, budget, trace) : Sim.play(run, plan, budget, trace);
                    },
                    () -> again(seed));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stories.write(seed + ".plan", PlanText.write(sim.plan()));
        sim.attachments().forEach((name, text) -> stories.write(seed + "." + name, text.get()));
        ReplayedRun replay = new ReplayedRun(sim, chronicle);
        stories.write(seed + ".html", replay.page(name()));
        return replay;
    }
}
