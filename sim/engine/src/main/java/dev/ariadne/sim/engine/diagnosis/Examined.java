package dev.ariadne.sim.engine.diagnosis;

import dev.ariadne.sim.check.RaceCheck;
import dev.ariadne.sim.check.Wording;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Conclusion;
import dev.ariadne.sim.engine.cause.Investigation;
import dev.ariadne.sim.engine.cause.Races;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.report.ProjectSources;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.engine.shrink.RaceReversal;
import dev.ariadne.sim.engine.shrink.Shrunk;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.world.Frames;
import java.util.Objects;
import java.util.Optional;

/**
 * A failing run that has been shrunk and traced.
 *
 * @param investigation empty if the failure does not concern the code of a program on a machine
 */
record Examined(Shrunk shrunk, ReplayLine replay, TracedRun traced, Optional<Investigation> investigation) {
    /**
     * Begins the investigation of a run.
     *
     * @param switches the result of {@link Races#find}, if the caller already has it
     */
    static Examined of(
            Shrunk shrunk, ReplayLine replay, TracedRun traced, Optional<Cause> switches, Variants variants) {
        RunResult run = traced.result();
        SeedFailure failure = run.failure();
        if (failure == null
                || !(run instanceof Failed failed)
                || !Simulator.of(failed.sim()).hasMachines()
                || isOfOracle(failure)
                || FailureKind.isMisuse(failure)) {
            return new Examined(shrunk, replay, traced, Optional.empty());
        }
        Investigation investigation = Investigation.begin(
                traced.chronicle(),
                run.plan().upTo(run.violation().at()),
                switches.or(() -> Races.find(traced.chronicle(), new RaceReversal(variants, failed))),
                variants.rerunsOf(failed),
                ProjectSources.of(failed));
        return new Examined(shrunk, replay, traced, Optional.of(investigation));
    }

    private static boolean isOfOracle(SeedFailure failure) {
        return failure.where() instanceof FailureKind.NoStack;
    }

    private SeedFailure failure() {
        return Objects.requireNonNull(traced.result().failure());
    }

    boolean isExplained() {
        return investigation.filter(Investigation::isExplained).isPresent();
    }

    /** Performs the remaining experiments. */
    Conclusion conclude() {
        return investigation
                .map(begun -> begun.conclude(failure().where(), Frames::isOfUser))
                .orElse(Conclusion.NONE);
    }

    /** Returns both stacks if a race has failed the run. */
    Optional<Section> stacksOfRace() {
        String evidence = Wording.of(failure().where());
        return Simulator.of(traced.result().asEnded().sim()).races().races().stream()
                .map(RaceCheck.Listed::race)
                .filter(race -> race.subject().equals(evidence))
                .findFirst()
                .map(race -> new Section(Section.Kind.REMARK, "The two accesses:", race.stacks()));
    }

    /** Lists the simulator's events if no program has recorded an activity, or if a scenario's oracle has found the failure. */
    Optional<Section> lastEvents() {
        return Optional.of(traced.chronicle())
                .filter(run -> run.activities().isEmpty() || isOfOracle(failure()))
                .map(run -> new Explanation(run).eventLines())
                .filter(lines -> !lines.isEmpty())
                .map(lines ->
                        new Section(Section.Kind.EVENTS, "Last events that led to the failure (times in ms):", lines));
    }
}
