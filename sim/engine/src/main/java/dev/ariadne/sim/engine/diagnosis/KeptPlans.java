package dev.ariadne.sim.engine.diagnosis;

import com.google.common.base.Splitter;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.race.Race;
import dev.ariadne.sim.world.Activity;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the plans for the verification of a fix beside the folders of the tests, because each batch empties its own folder. */
public final class KeptPlans {
    public static final String LABEL = "Verify";

    /** Ends the name of a plan that a verification has renewed. Such a plan names a finding, but has never shown it. */
    public static final String RENEWED = "-renewed";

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
                .withKnob(Knob.SAVED_RANDOM_SEEDS, Long.toString(randomSeeds))
                .withKnob(Knob.SAVED_BATCH_RUNS, Long.toString(batchRuns));
        String data = diagnosis.conclusion().switches().map(KeptPlans::dataOf).orElse("");
        return diagnosis.withField(
                LABEL,
                command(write(diagnosis.stem(), data.isEmpty() ? plan : plan.withKnob(Knob.SAVED_RACING_DATA, data))));
    }

    /** Lists the targets of the decisive hold, and of the steps that conflict with it. The other holds only arrange the threads. */
    private static String dataOf(Cause race) {
        List<Activity> holds = race.activities().stream()
                .filter(step -> step.kind() == Activity.Kind.HOLD && step.time() == race.time())
                .toList();
        return race.activities().stream()
                .filter(step -> holds.stream()
                        .anyMatch(hold -> step.equals(hold)
                                || (race.concernsFailure()
                                        && step.kind() == Activity.Kind.STEP
                                        && step.position() == hold.id())))
                .map(step -> step.target().replaceAll("\\W", "_"))
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Returns whether a race concerns the data of a plan's failure. */
    public Predicate<Race> isOnDataOf(Plan given, Options options) {
        List<String> names = Stream.concat(Stream.of(given), keptLike(given, options))
                .flatMap(plan -> Splitter.on(',').omitEmptyStrings().splitToStream(plan.knob(Knob.SAVED_RACING_DATA)))
                .toList();
        return race -> names.contains(race.fieldName().replaceAll("\\W", "_"))
                || (race.isOnArray() && names.contains("an_array_element"));
    }

    /** Returns the path of the written file. */
    public String write(String stem, Plan plan) {
        folder.write(nameOf(stem), PlanText.write(plan));
        return folder.pathOf(nameOf(stem));
    }

    /** Returns the path of a kept plan, if there is one. */
    public Optional<String> find(String stem) {
        return Optional.of(nameOf(stem))
                .filter(name -> Files.exists(folder.folder().resolve(name)))
                .map(folder::pathOf);
    }

    /** Returns the plan with the fewest faults among the given one, and the kept ones for the same finding and seed. */
    public Plan smallestLike(Plan given, Options options) {
        return keptLike(given, options)
                .reduce(
                        given,
                        BinaryOperator.minBy(Comparator.comparingInt(
                                plan -> Switches.otherFaults(plan).size())));
    }

    private Stream<Plan> keptLike(Plan given, Options options) {
        List<String> paths = Files.isDirectory(folder.folder())
                ? folder.pathsOf(folder.test() + "." + given.seed(), ".plan")
                : List.of();
        return paths.stream()
                .filter(path -> !path.endsWith(RENEWED + ".plan"))
                .map(path -> options.plan(SimOption.VERIFY, path))
                .filter(kept -> kept.seed() == given.seed()
                        && FindingId.of(kept).isPresent()
                        && FindingId.of(kept).equals(FindingId.of(given)));
    }

    public String command(String path) {
        return runner.replay.with(SimOption.VERIFY, path).text();
    }

    private String nameOf(String stem) {
        return folder.test() + "." + stem + ".plan";
    }
}
