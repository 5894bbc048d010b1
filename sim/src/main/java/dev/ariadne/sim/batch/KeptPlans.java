package dev.ariadne.sim.batch;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.report.Diagnosis;
import dev.ariadne.sim.run.FindingId;
import dev.ariadne.sim.run.OutputFolder;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.run.SavedPlans;
import dev.ariadne.sim.settings.Options;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Keeps the plans for {@link FixVerification} beside the folders of the tests, because each batch empties its own folder. */
public final class KeptPlans {
    /** The number of random seeds that would probably show the failure again. */
    static final String SEEDS_KNOB = PlanText.SAVED_KNOBS + "random-seeds";

    /** The number of runs of the batch that found the failure. */
    static final String RUNS_KNOB = PlanText.SAVED_KNOBS + "batch-runs";

    static final String LABEL = "Verify";

    private final Runner runner;
    private final OutputFolder folder;

    public KeptPlans(Runner runner) {
        this.runner = runner;
        OutputFolder own = runner.folder;
        folder = new OutputFolder(own.test(), own.folder().resolveSibling("plans"), own.base());
    }

    /** Keeps the plan of a failure, and adds the command that verifies a fix to its report. */
    public Diagnosis addTo(Diagnosis diagnosis, long randomSeeds, long batchRuns) {
        if (diagnosis.replay() == null || !runner.plans().support(SimOption.VERIFY)) {
            return diagnosis;
        }
        Plan plan = SavedPlans.of(diagnosis.failed())
                .withKnob(SEEDS_KNOB, Long.toString(randomSeeds))
                .withKnob(RUNS_KNOB, Long.toString(batchRuns));
        return diagnosis.withField(LABEL, command(write(diagnosis.stem(), plan)));
    }

    /** Returns the path of the written file. */
    String write(String stem, Plan plan) {
        folder.write(nameOf(stem), PlanText.write(plan));
        return folder.pathOf(nameOf(stem));
    }

    /** Returns the path of a kept plan, if there is one. */
    Optional<String> find(String stem) {
        return Optional.of(nameOf(stem))
                .filter(name -> Files.exists(folder.folder().resolve(name)))
                .map(folder::pathOf);
    }

    /** Returns the plan with the fewest faults among the given one, and the kept ones for the same finding and seed. */
    Plan smallestLike(Plan given, Options options) {
        List<String> paths = Files.isDirectory(folder.folder())
                ? folder.pathsOf(folder.test() + "." + given.seed(), ".plan")
                : List.of();
        return paths.stream()
                .map(path -> options.plan(SimOption.VERIFY, path))
                .filter(kept -> kept.seed() == given.seed()
                        && FindingId.of(kept).isPresent()
                        && FindingId.of(kept).equals(FindingId.of(given)))
                .reduce(
                        given,
                        BinaryOperator.minBy(Comparator.comparingInt(
                                plan -> Switches.otherFaults(plan).size())));
    }

    String command(String path) {
        return runner.replay.with(SimOption.VERIFY, path).text();
    }

    private String nameOf(String stem) {
        return folder.test() + "." + stem + ".plan";
    }
}
