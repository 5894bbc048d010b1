package dev.ariadne.sim.engine.report;

import dev.ariadne.sim.engine.run.DebuggedJvm;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.PerformedRuns;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.TraceFile;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.observe.Contradiction;
import dev.ariadne.sim.story.MachineLogs;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A run with its events and its HTML page.
 *
 * @param files the paths of the run's files for a report, by their labels; empty if the run was not saved
 */
public record TracedRun(RunResult result, Chronicle chronicle, Page page, Map<String, String> files) {
    /** The name of the attachment that the page embeds as the clients' history, unless it is empty. */
    public static final String HISTORY_PAGE = "history.html";

    static final String LOGS = "Logs";

    /**
     * Runs a plan, or the seed if the plan is null.
     *
     * @param lines receives the trace
     */
    public static TracedRun of(Runner runner, long seed, @Nullable Plan plan, Consumer<String> lines) {
        return of(runner, seed, plan, lines, (event, chronicle) -> {});
    }

    /** Also passes each event and the chronicle to a watcher while the run is in progress. */
    public static TracedRun of(
            Runner runner,
            long seed,
            @Nullable Plan plan,
            Consumer<String> lines,
            BiConsumer<Event, Chronicle> watcher) {
        Chronicle chronicle = new Chronicle();
        DebuggedJvm.watch(chronicle);
        Trace trace = new Trace(lines, chronicle);
        trace.watch(event -> watcher.accept(event, chronicle));
        return of(runner, runner.runTraced(seed, plan, trace), chronicle);
    }

    private static TracedRun of(Runner runner, RunResult result, Chronicle chronicle) {
        String invariant =
                result instanceof Failed ? runner.invariant(result.violation().check()) : "";
        String setup = result instanceof Ended ended
                ? settings(ended.sim()).map(text -> ", " + text).orElse("")
                : "";
        Page page = new Page(
                result.headline(),
                (invariant + " " + runner.folder.test()).strip() + ", seed " + result.seed() + setup,
                chronicle);
        if (result instanceof Ended ended) {
            page.withNotes(ended.sim().warnings());
            page.withHistory(Simulator.of(ended.sim())
                    .attachments()
                    .getOrDefault(
                            HISTORY_PAGE,
                            () -> chronicle.attachments(Contradiction.class).stream()
                                    .map(Contradiction::page)
                                    .findFirst()
                                    .orElse(""))
                    .get());
        }
        return new TracedRun(result, chronicle, page, Map.of());
    }

    /**
     * Like {@link #of}, but also writes the trace, plan, logs and attachments to the runner's folder. The caller must write the page with
     * {@link PageFiles}, when it has examined the run.
     *
     * @param stem the common prefix of the file names
     */
    public static TracedRun saved(Runner runner, long seed, @Nullable Plan plan, String stem) {
        try (TraceFile file = runner.folder.trace(stem + ".trace")) {
            TracedRun run = of(runner, seed, plan, file::add);
            return new TracedRun(run.result, run.chronicle, run.page, run.save(runner, stem));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the same files for a run that has been performed. */
    public static TracedRun saved(Runner runner, PerformedRuns.Traced performed, String stem) {
        TracedRun run = of(runner, performed.result(), performed.chronicle());
        try (TraceFile file = runner.folder.trace(stem + ".trace")) {
            performed.lines().forEach(file::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new TracedRun(run.result, run.chronicle, run.page, run.save(runner, stem));
    }

    private Map<String, String> save(Runner runner, String stem) {
        OutputFolder folder = runner.folder;
        Map<String, String> saved = new LinkedHashMap<>();
        if (result instanceof Ended ended) {
            folder.write(stem + ".plan", PlanText.write(runner.plans().toSave(result)));
            Simulator.of(ended.sim())
                    .attachments()
                    .forEach((name, text) -> folder.writeAttachment(stem + "." + name, text.get()));
            saved.put("Page", folder.pathOf(stem + ".html"));
        }
        saveLogs(MachineLogs.of(chronicle), folder, stem).ifPresent(logs -> saved.put(LOGS, logs));
        saved.put(
                "Trace",
                folder.pathOf(stem + ".trace") + ", hash " + result.trace().hashText());
        return saved;
    }

    /** Writes the output of a run without a trace, and returns the path of the files if there are any. These logs have no times. */
    public static Optional<String> saveLogs(Ended run, OutputFolder folder, String stem) {
        return saveLogs(Simulator.of(run.sim()).logs(), folder, stem);
    }

    private static Optional<String> saveLogs(Map<String, String> byMachine, OutputFolder folder, String stem) {
        List<String> logs = new ArrayList<>();
        byMachine.forEach((machine, text) -> {
            String name = stem + "." + machine.replaceAll("[^\\w.-]", "_") + ".log";
            folder.write(name, text);
            logs.add(name);
        });
        return logs.stream().findFirst().map(first -> folder.pathOf(logs.size() == 1 ? first : stem + ".*.log"));
    }

    /** Describes the values that the run picked, and its file system. */
    static Optional<String> settings(Sim sim) {
        List<String> all = new ArrayList<>();
        if (Simulator.of(sim).hasMachines()) {
            all.add("file system " + Simulator.of(sim).diskModel().label());
        }
        Simulator.of(sim).plan().knobs().forEach((name, value) -> {
            if (Knob.isReported(name)) {
                all.add(name + "=" + value);
            }
        });
        return all.isEmpty() ? Optional.empty() : Optional.of(Abbreviation.middle(String.join(", ", all), 300));
    }
}
