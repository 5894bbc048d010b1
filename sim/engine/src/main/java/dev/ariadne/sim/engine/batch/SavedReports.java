package dev.ariadne.sim.engine.batch;

import com.google.common.collect.Sets;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.loading.Checksums;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Console;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Saves complete reports, so that a replay needs neither a trace nor experiments. A report is reused only if the replay has failed with the same hash,
 * and if the code, the options and the report's files are unchanged.
 */
public final class SavedReports {
    /** A run with less {@linkplain RunResult#work work} is examined again in about the time that the checksums of the code take. */
    private static final long WORK_MIN = 200_000;

    /** These options only select or limit runs. Any other option may change a report. */
    private static final Set<SimOption> OF_SEARCH = Sets.immutableEnumSet(
            SimOption.SEEDS,
            SimOption.SEED,
            SimOption.FAULTS,
            SimOption.PLAN,
            SimOption.THREADS,
            SimOption.SHARD,
            SimOption.RESULTS,
            SimOption.HASHES,
            SimOption.KEEP_GOING,
            SimOption.FAILURES,
            SimOption.STATS,
            SimOption.SWEEP,
            SimOption.DENSE,
            SimOption.VARY,
            SimOption.TIME,
            SimOption.CPU,
            SimOption.PROGRESS);

    private final Runner runner;
    private final Options options;
    private final TestCache cache;

    /**
     * @param foreignPlan a plan outside the test's folder that the report's commands name, or an empty string
     * @param files the checksums of the report's files, by their names
     */
    private record Report(String text, String foreignPlan, Map<String, String> files) implements Serializable {}

    public SavedReports(Runner runner, Options options) {
        this.runner = runner;
        this.options = options;
        cache = new TestCache(runner, options, "reports");
    }

    /**
     * Saves a report whose files have been written.
     *
     * @param hasTimeout whether the test itself limits its time. A deadline may have prevented the experiment that finds the cause.
     */
    public void save(Diagnosis diagnosis, SimFailure report, boolean hasTimeout) {
        ReplayLine replay = diagnosis.replay();
        if (!(diagnosis.failed() instanceof Failed failed)
                || failed.work() < WORK_MIN
                || replay == null
                || options.isCommandLine()
                || needsOwnRuns()
                || ((hasTimeout || options.hasDeadline())
                        && diagnosis.conclusion().cause().isEmpty())
                || diagnosis.reproduced().isEmpty()) {
            return;
        }
        var inputs = Simulator.of(failed.sim()).inputs();
        cache.save(
                nameOf(failed),
                new Report(String.valueOf(report.getMessage()), foreignPlan(), filesOf(diagnosis.stem())),
                inputs);
        String faults = replay.options().get(SimOption.FAULTS.property);
        Plan plan = failed.given();
        if (faults != null && plan != null) {
            cache.save(nameOf(failed.seed(), faults), PlanText.write(plan), inputs);
        }
    }

    /** Returns the saved report of a run, and says on the console that it is reused. */
    public Optional<SimFailure> reportOf(RunResult run) {
        if (!(run instanceof Failed failed) || needsOwnRuns()) {
            return Optional.empty();
        }
        Optional<SimFailure> saved = cache.read(nameOf(failed), Report.class)
                .filter(report -> report.foreignPlan.isEmpty() || report.foreignPlan.equals(foreignPlan()))
                .filter(report -> report.files.entrySet().stream()
                        .allMatch(file -> checksumOf(file.getKey()).equals(file.getValue())))
                .map(report ->
                        new SimFailure(List.of(report.text), failed.failure().where()));
        saved.ifPresent(any -> Console.println(runner.folder.test() + ": seed " + run.seed()
                + " failed with the same code and events as before, so its saved report follows."));
        return saved;
    }

    /** Returns the plan that a value of {@code -Dsim.faults} has selected in a saved report. Otherwise only the whole seed shows that plan. */
    public Optional<Plan> planOf(long seed, String faults) {
        return cache.read(nameOf(seed, faults), String.class).map(SavedReports::parse);
    }

    private static Plan parse(String plan) {
        try {
            return PlanText.read(plan);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a debugger or an option observes the replay, or adds a run to its page. */
    private boolean needsOwnRuns() {
        return Jdwp.isLoaded()
                || Stream.of(SimOption.values())
                        .filter(option -> option.scope == SimOption.Scope.DEBUGGING
                                || option == SimOption.BESIDE
                                || option == SimOption.WITHOUT)
                        .anyMatch(option -> options.get(option).isPresent());
    }

    private String foreignPlan() {
        Path own = runner.folder.folder().toAbsolutePath().normalize();
        return options.planFiles().stream()
                .map(file -> file.toAbsolutePath().normalize())
                .filter(file -> !file.startsWith(own))
                .map(Path::toString)
                .collect(Collectors.joining());
    }

    private String nameOf(Failed run) {
        return run.seed() + " " + run.trace().hashText() + " " + run.violation() + " " + settings();
    }

    private String nameOf(long seed, String faults) {
        return seed + " " + faults + " " + settings();
    }

    private String settings() {
        // The replay command omits the budget with which the search has shrunk its failure.
        boolean hasShrunk = !options.isReplay() && options.shrinkBudget(true) >= Options.SHRINK_DEFAULT;
        return Stream.of(SimOption.values())
                .filter(option -> !(hasShrunk && option == SimOption.SHRINK))
                .filter(option -> option.scope != SimOption.Scope.INTERNAL && !OF_SEARCH.contains(option))
                .flatMap(option -> options.get(option).map(value -> option + "=" + value).stream())
                .collect(Collectors.joining(" "));
    }

    private Map<String, String> filesOf(String stem) {
        Map<String, String> checksums = new TreeMap<>();
        try (Stream<Path> files = Files.list(runner.folder.folder())) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(stem + "."))
                    .forEach(name -> checksums.put(name, checksumOf(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return checksums;
    }

    private String checksumOf(String name) {
        try {
            return Checksums.of(runner.folder.folder().resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
