package dev.ariadne.sim.batch;

import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.schedule.Scheduling;
import dev.ariadne.sim.story.Abbreviation;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.Causes;
import dev.ariadne.sim.story.InevitabilityPlot;
import dev.ariadne.sim.story.MachineLogs;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A run whose trace, plan, page, logs and attachments have been written to the test's folder.
 *
 * @param stem the common prefix of the run's file names
 * @param logs the names of the log files
 */
public record TracedRun(
        RunResult result,
        Chronicle chronicle,
        List<Cause> causes,
        OutputFolder folder,
        String stem,
        List<String> logs) {

    /**
     * Performs a run with a trace, and writes its files.
     *
     * @param needsEveryFault whether the failure needs all faults of the run, which makes each of them a suspect
     */
    public static TracedRun of(
            OutputFolder folder, String stem, boolean needsEveryFault, Function<Trace, RunResult> run) {
        Chronicle chronicle = new Chronicle();
        DebuggedJvm.watch(chronicle);
        RunResult result;
        try (TraceFile file = folder.trace(stem + ".trace")) {
            result = run.apply(new Trace(file::add, chronicle));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> logs = new ArrayList<>();
        MachineLogs.of(chronicle).forEach((machine, text) -> {
            String name = stem + "." + machine.replaceAll("[^\\w.-]", "_") + ".log";
            folder.write(name, text);
            logs.add(name);
        });
        Sim sim = result.sim();
        List<Cause> causes =
                sim == null || result.failure() == null ? List.of() : Causes.of(chronicle, needsEveryFault);
        TracedRun traced = new TracedRun(result, chronicle, causes, folder, stem, logs);
        if (sim != null) {
            folder.write(stem + ".plan", PlanText.write(sim.plan()));
            sim.attachments().forEach((name, text) -> folder.write(stem + "." + name, text.get()));
            folder.write(stem + ".html", traced.page(sim).html());
        }
        return traced;
    }

    /** Writes the page again, with the plot. */
    void addToPage(InevitabilityPlot plot) {
        Page page = page(Objects.requireNonNull(result.sim()));
        page.withInevitability(plot);
        folder.write(stem + ".html", page.html());
    }

    private Page page(Sim sim) {
        SeedFailure failure = result.failure();
        Page page = new Page(
                failure == null ? "The run passed" : FailureKind.headline(failure),
                folder.test() + ", seed " + sim.seed()
                        + settings(sim).map(text -> ", " + text).orElse(""),
                chronicle);
        page.withCauses(causes);
        page.withWarnings(sim.warnings());
        return page;
    }

    /** Describes the values that the run picked, and its file system. */
    static Optional<String> settings(Sim sim) {
        List<String> all = new ArrayList<>();
        if (sim.hasMachines()) {
            all.add("file system " + sim.diskModel().label());
        }
        sim.plan().knobs().forEach((name, value) -> {
            if (!name.equals(DiskModel.KNOB) && !name.equals(Scheduling.KNOB) && !name.matches("startup\\d+\\.end")) {
                all.add(name + "=" + value);
            }
        });
        return all.isEmpty() ? Optional.empty() : Optional.of(Abbreviation.middle(String.join(", ", all), 300));
    }

    /** Returns lines that point to the run's files. */
    public List<String> files() {
        List<String> lines = new ArrayList<>();
        if (result.sim() != null) {
            lines.add(FailureReport.field("Page", folder.pathOf(stem + ".html")));
        }
        if (!logs.isEmpty()) {
            String name = logs.size() == 1 ? logs.get(0) : stem + ".*.log";
            lines.add(FailureReport.field("Logs", folder.pathOf(name)));
        }
        lines.add(FailureReport.field(
                "Trace",
                folder.pathOf(stem + ".trace") + ", hash " + result.trace().hashText()));
        return lines;
    }
}
