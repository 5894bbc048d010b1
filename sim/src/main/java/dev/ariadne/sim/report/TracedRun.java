package dev.ariadne.sim.report;

import dev.ariadne.sim.cause.Conclusion;
import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.harness.FairClock;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.EpisodePlan;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.run.DebuggedJvm;
import dev.ariadne.sim.run.OutputFolder;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.run.TraceFile;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.settings.ReplayLine;
import dev.ariadne.sim.story.Abbreviation;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.MachineLogs;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.workload.Reference;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A run with its events, likely causes and HTML page.
 *
 * @param causes those that need no experiment, or those that the experiments support after {@link #concluded}
 * @param facts the results of the experiments
 * @param duration the real time that the run took
 * @param files lines that point to the run's files; empty if the run was not saved
 */
public record TracedRun(
        RunResult result,
        Chronicle chronicle,
        List<Cause> causes,
        List<String> facts,
        Duration duration,
        Page page,
        List<String> files) {
    /** The name of the attachment that the page embeds as the clients' history, unless it is empty. */
    public static final String HISTORY_PAGE = "history.html";

    /**
     * Runs a plan, or the seed if the plan is null.
     *
     * @param lines receives the trace
     */
    public static TracedRun of(Runner runner, long seed, @Nullable Plan plan, Consumer<String> lines) {
        Chronicle chronicle = new Chronicle();
        DebuggedJvm.watch(chronicle);
        FairClock clock = new FairClock();
        RunResult result = runner.runTraced(seed, plan, new Trace(lines, chronicle));
        Duration duration = Duration.ofNanos(clock.update());
        Sim sim = result.sim();
        boolean hasFailed = sim != null && result.failure() != null;
        List<Cause> causes = hasFailed ? Conclusion.of(chronicle).causes() : List.of();
        String invariant = hasFailed ? runner.invariant(result.violation().check()) : "";
        String setup = Optional.ofNullable(sim)
                .flatMap(TracedRun::settings)
                .map(text -> ", " + text)
                .orElse("");
        Page page = new Page(
                result.headline(),
                (invariant + " " + runner.folder.test()).strip() + ", seed " + seed + setup,
                chronicle);
        page.withCauses(causes);
        if (sim != null) {
            page.withWarnings(sim.warnings());
            page.withHistory(
                    sim.attachments().getOrDefault(HISTORY_PAGE, () -> "").get());
        }
        return new TracedRun(result, chronicle, causes, List.of(), duration, page, new ArrayList<>());
    }

    /** Returns this run with the conclusion of the experiments, and adds that to the page. */
    public TracedRun concluded(Conclusion conclusion) {
        page.withCauses(conclusion.causes());
        return new TracedRun(result, chronicle, conclusion.causes(), conclusion.facts(), duration, page, files);
    }

    /**
     * Like {@link #of}, but also writes the trace, plan, page, logs and attachments to the runner's folder.
     *
     * @param stem the common prefix of the file names
     */
    public static TracedRun saved(Runner runner, long seed, @Nullable Plan plan, String stem) {
        try (TraceFile file = runner.folder.trace(stem + ".trace")) {
            TracedRun traced = of(runner, seed, plan, file::add);
            traced.save(runner.folder, stem);
            return traced;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the most likely cause if it is a race and the run has no fault that could also explain the failure. */
    public Optional<Cause> race() {
        return causes.stream()
                .findFirst()
                .filter(cause -> cause.kind() == Cause.Kind.RACE
                        && result.faultsBeforeFailure().isEmpty());
    }

    /** Writes the page again, after the diagnosis has added its results. The given command replays the run. */
    public void completePage(OutputFolder folder, String stem, ReplayLine replay) {
        if (result.sim() != null) {
            PageFiles.write(this, folder, stem, replay);
        }
    }

    private void save(OutputFolder folder, String stem) {
        Sim sim = result.sim();
        if (sim != null) {
            folder.write(stem + ".plan", PlanText.write(sim.plan()));
            sim.attachments().forEach((name, text) -> folder.write(stem + "." + name, text.get()));
            folder.write(stem + ".html", page.html());
            files.add(FailureReport.field("Page", folder.pathOf(stem + ".html")));
        }
        List<String> logs = new ArrayList<>();
        MachineLogs.of(chronicle).forEach((machine, text) -> {
            String name = stem + "." + machine.replaceAll("[^\\w.-]", "_") + ".log";
            folder.write(name, text);
            logs.add(name);
        });
        if (!logs.isEmpty()) {
            files.add(FailureReport.field("Logs", folder.pathOf(logs.size() == 1 ? logs.get(0) : stem + ".*.log")));
        }
        files.add(FailureReport.field(
                "Trace",
                folder.pathOf(stem + ".trace") + ", hash " + result.trace().hashText()));
    }

    /** Describes the values that the run picked, and its file system. */
    static Optional<String> settings(Sim sim) {
        List<String> all = new ArrayList<>();
        if (sim.hasMachines()) {
            all.add("file system " + sim.diskModel().label());
        }
        sim.plan().knobs().forEach((name, value) -> {
            if (!List.of(DiskModel.KNOB, Scheduling.KNOB, EpisodePlan.KNOB, FaultWindow.OVERRUN_KNOB)
                            .contains(name)
                    && !name.startsWith(Reference.KNOB)
                    && !name.startsWith(Alarms.KNOWN_KNOB)
                    && !name.matches("startup\\d+\\.end")) {
                all.add(name + "=" + value);
            }
        });
        return all.isEmpty() ? Optional.empty() : Optional.of(Abbreviation.middle(String.join(", ", all), 300));
    }
}
