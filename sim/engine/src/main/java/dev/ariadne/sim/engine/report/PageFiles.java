package dev.ariadne.sim.engine.report;

import dev.ariadne.sim.engine.cause.ThreadStacks;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Hung;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.story.PerfettoTrace;
import java.util.List;
import java.util.stream.Stream;

/** Writes the final page of a run, with the commands and sources that only the project can supply, and the run's trace for Perfetto. */
public final class PageFiles {
    public static final String PERFETTO_SUFFIX = ".perfetto.json";

    private PageFiles() {}

    /** Writes the files of a run that has passed. The given command replays the run. */
    public static void write(TracedRun run, OutputFolder folder, String stem, ReplayLine replay) {
        write(run, Diagnosis.of(run.result(), stem, replay), folder, replay);
    }

    static void write(TracedRun run, Diagnosis diagnosis, OutputFolder folder, ReplayLine replay) {
        if (run.result() instanceof Hung) {
            return;
        }
        String stem = diagnosis.stem();

        String perfetto = stem + PERFETTO_SUFFIX;
        folder.write(
                perfetto,
                PerfettoTrace.of(
                        run.chronicle(), diagnosis.keyActivities(), run.result().headline()));
        Page page = run.page();
        page.withPerfettoFile(perfetto);
        page.withFindings(
                diagnosis.evidence().stream()
                        .filter(section -> !run.chronicle().activities().isEmpty()
                                && !section.lines().isEmpty())
                        .toList(),
                diagnosis.conclusion().cause());
        page.withReplay(replay.text());
        page.withDebugCommands(activity -> DebugCommands.stopAt(activity, replay), DebugCommands.stopAtFailure(replay));
        page.withSources(ProjectSources.of(run.result().asEnded()), frames(run.result()));
        folder.write(stem + ".html", page.html());
    }

    private static List<StackTraceElement> frames(RunResult result) {
        SeedFailure failure = result.failure();
        return failure == null
                ? List.of()
                : ThreadStacks.chainOf(failure.where()).stream()
                        .flatMap(thrown -> Stream.of(thrown.getStackTrace()))
                        .toList();
    }
}
