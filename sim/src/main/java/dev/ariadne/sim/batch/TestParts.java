package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.story.Warnings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the parts of a test that each have a result: the runs that the options select, or else the saved plans and the batch. */
public final class TestParts {
    private static final int REPLAYED_MAX = 1_000;

    private final Options options;
    private final SeedRunner runner;
    private final ReplayLine replay;
    private final OutputFolder folder;

    /** A replay shows exactly the requested run, so it shrinks only on request. */
    private final Diagnosis diagnosis;

    /** A part of a test. Its body throws a {@link SimFailure} if the part fails. */
    public record Part(String name, Runnable body) {}

    /** The settings that the test declares. The annotation {@code SimTest} describes them. */
    public record Settings(
            long from,
            long seeds,
            List<Long> regressions,
            String regressionsFile,
            List<String> plans,
            boolean guided,
            boolean crashAtEveryDiskCall,
            boolean reachAll) {}

    public TestParts(SeedRunner runner, ReplayLine replay, Options options) {
        this.runner = runner;
        this.replay = replay;
        this.options = options;
        folder = runner.folder();
        diagnosis = new Diagnosis(runner, replay, options.shrinkTime(false), options);
    }

    public Stream<Part> list(Settings settings) {
        String faults = options.get("sim.faults").orElse(null);
        String plan = options.get("sim.plan").orElse(null);
        String repeated = options.get("sim.repeat").orElse(null);
        String replayed = options.get("sim.seed").orElse(null);
        if (faults != null && (replayed == null || plan != null || repeated != null)) {
            throw new BadSettingException(
                    "-Dsim.faults selects faults of a seed; use it only together with -Dsim.seed");
        } else if (options.get("sim.stopAt").isPresent() && plan == null && (repeated != null || replayed == null)) {
            throw new BadSettingException(
                    "-Dsim.stopAt halts a replay; use it only together with -Dsim.seed or -Dsim.plan");
        } else if (plan != null) {
            return Stream.of(new Part("plan " + plan, () -> replayFile(plan)));
        } else if (repeated != null) {
            return Seeds.parse("-Dsim.repeat", repeated, REPLAYED_MAX).stream()
                    .map(seed -> new Part("seed " + seed + " twice", () -> repeat(seed)));
        } else if (replayed != null) {
            return Seeds.parse("-Dsim.seed", replayed, REPLAYED_MAX).stream()
                    .map(seed -> new Part("seed " + seed, () -> replaySeed(seed, faults)));
        }
        SeedBatch batch = new SeedBatch(runner, replay, options, settings, regressions(settings));
        folder.clear();
        Stream<Part> plans =
                settings.plans().stream().map(name -> new Part("plan " + name, () -> replayResource(name)));
        // flatMap is lazy, so the caller requests the further failures only after it has run the batch's own part.
        Stream<Part> seeds =
                Stream.of(true, false).flatMap(first -> first ? Stream.of(batch.part()) : batch.furtherFailures());
        return Stream.concat(plans, seeds);
    }

    /** @param selection see {@link FaultSelection}; null for all faults */
    private void replaySeed(long seed, @Nullable String selection) {
        String stem = Long.toString(seed);
        ReplayLine command = replay.with("sim.seed", stem);
        Sim whole = null;
        if (selection != null) {
            Warmed<RunResult> runs = warmed(seed, null, () -> runner.run(seed, null));
            checkFirstRun(runs.first(), runs.later());
            whole = runs.later().sim();
        }
        if (selection == null || whole == null) {
            replay(seed, null, stem, command);
        } else {
            replay(
                    seed,
                    FaultSelection.apply("-Dsim.faults", selection, whole.plan()),
                    stem,
                    command.with("sim.faults", selection));
        }
    }

    private void replayFile(String file) {
        Path path = BuildTool.top().resolve(file);
        Plan plan;
        try {
            plan = PlanText.read(path);
        } catch (NoSuchFileException e) {
            throw new BadSettingException("-Dsim.plan: there is no file " + path);
        } catch (IOException e) {
            throw new BadSettingException("-Dsim.plan: cannot read " + path + ": " + e.getMessage());
        }
        replay(plan.seed(), plan, Long.toString(plan.seed()), replay.with("sim.plan", file));
    }

    private void replayResource(String name) {
        Plan plan;
        try (InputStream in = open(name)) {
            plan = PlanText.read(in);
        } catch (IOException e) {
            throw new BadSettingException(folder.test() + ": " + name + ": " + e.getMessage());
        }
        String stem = "plan-" + name.replaceFirst("\\.plan$", "").replaceAll("[^\\w.-]", "_");
        replay(plan.seed(), plan, stem, replay.with("sim.plan", folder.pathOf(stem + ".plan")));
    }

    private void replay(long seed, @Nullable Plan plan, String stem, ReplayLine command) {
        // The faults of a given plan were selected, usually by shrinking, so all of them count as suspects. A report
        // and its replay therefore rank the causes in the same way.
        Warmed<TracedRun> runs = warmed(
                seed,
                plan,
                () -> TracedRun.of(folder, stem, plan != null, trace -> runner.runTraced(seed, plan, trace)));
        TracedRun traced = runs.later();
        RunResult result = traced.result();
        checkFirstRun(runs.first(), result);
        result.abortIfSkipped();
        Sim sim = result.sim();
        if (sim == null || result.failure() != null) {
            throw diagnosis.ofReplay(traced, command);
        }
        System.out.println(folder.test() + ": seed " + seed + " passed ("
                + Sentences.count(sim.plan().faults().size(), "fault") + ", "
                + Sentences.count(sim.world().steps(), "event") + ")");
        Stream.concat(traced.files().stream(), Warnings.ofRun(sim.warnings()).stream())
                .forEach(line -> System.out.println("  " + line));
    }

    private void repeat(long seed) {
        Warmed<RunResult> runs = warmed(seed, null, () -> runner.run(seed, null));
        RunResult first = runs.later();
        first.abortIfSkipped();
        if (first.sim() == null) {
            throw diagnosis.ofBatch(first, List.of());
        }
        Nondeterminism.check(runner, first, runner.run(seed, null), replay);
        checkFirstRun(runs.first(), first);
        System.out.println(folder.test() + ": two runs of seed " + seed + " have the same "
                + Sentences.count(first.trace().records(), "trace record"));
    }

    /** @param first null if the test needed no warm-up */
    private record Warmed<T>(@Nullable RunResult first, T later) {}

    private <T> Warmed<T> warmed(long seed, @Nullable Plan plan, Supplier<T> run) {
        return runner.isolating(() -> new Warmed<>(runner.warmUp(seed, plan), run.get()));
    }

    private void checkFirstRun(@Nullable RunResult first, RunResult later) {
        List<String> warning = FirstRun.check(runner, first, later);
        if (!warning.isEmpty()) {
            System.out.println(folder.test() + ": " + String.join(System.lineSeparator(), warning));
        }
    }

    /** Returns the seeds that failed in the past. */
    private List<Long> regressions(Settings settings) {
        List<Long> seeds = new ArrayList<>(settings.regressions());
        String file = settings.regressionsFile();
        if (!file.isEmpty()) {
            try (InputStream in = open(file)) {
                seeds.addAll(Seeds.parseLines(
                        file,
                        new String(in.readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .toList()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return seeds;
    }

    private InputStream open(String resource) {
        Class<?> testClass = replay.testClass();
        InputStream in = testClass.getResourceAsStream(resource);
        if (in == null) {
            throw new BadSettingException(
                    folder.test() + ": there is no resource " + resource + " next to " + testClass.getName());
        }
        return in;
    }
}
