package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.search.SweepProgress;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import java.nio.file.Path;
import java.util.Set;

/** Declares to a {@link SweepProgress} everything on which a test's results depend. */
final class ProgramVersion {
    private final SweepProgress progress;
    private final TestChecksums checksums;

    ProgramVersion(SweepProgress progress, Runner runner, Options options) {
        this.progress = progress;
        checksums = new TestChecksums(runner, options);
        progress.dependsOn(checksums.ofTest);
    }

    /** Adds the programs that a run has started from files outside the test's class path. */
    void add(RunSpec spec, RunResult run) {
        for (Path file : run instanceof Ended ended
                ? Simulator.of(ended.sim()).inventory().files()
                : Set.<Path>of()) {
            if (!checksums.covers(file)) {
                progress.dependsOn(checksums.of(file));
            }
        }
        if (spec.isUnchangedRecording()) {
            progress.calmRunEnded(
                    run.seed() + String.join("", spec.given().knobs().keySet()),
                    run.trace().hashText());
        }
    }
}
