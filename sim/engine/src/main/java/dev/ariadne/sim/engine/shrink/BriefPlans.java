package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.Lists;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.FaultHistory.Begun;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.workload.checks.Symptoms.Symptom;
import dev.ariadne.sim.workload.load.Turns;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shrinks a run with wrong data to a plan whose load has only a few turns, and whose recovery is not checked. Each later run of the report is then
 * several times cheaper.
 *
 * <p>An operation has its own rows, so its data usually depends only on the fault that has hit it. Each turn of a load repeats the same requests, so
 * that fault can move to the first turn. If no single fault shows the finding there, the plan keeps all faults and the turns up to the wrong
 * operation. A brief run still waits the whole time for the service to repair its data.
 */
public final class BriefPlans {
    /** Each wrong guess costs a brief run. */
    private static final int GUESSES_MAX = 3;

    private final Variants variants;
    private final Failed whole;
    private final Turns turns;
    private final FaultHistory history;

    private BriefPlans(Variants variants, Failed whole, Turns turns) {
        this.variants = variants;
        this.whole = whole;
        this.turns = turns;
        history = whole.sim().nemesis().history();
    }

    /** Returns nothing unless a brief plan shows the same finding, and passes without its faults. The other shrinkers must then take over. */
    public static Optional<Shrunk> shrink(Variants variants, RunResult run) {
        if (!(run instanceof Failed failed) || !suits(failed)) {
            return Optional.empty();
        }
        return Simulator.of(failed.sim())
                .turnsOfCheckedLoad()
                .flatMap(turns -> new BriefPlans(variants, failed, turns).shrink());
    }

    private static boolean suits(Failed failed) {
        RunSpec spec = RunSpec.replaying(failed.plan());
        return failed.violation().check().equals(GenericCheck.WRONG_DATA.title)
                && !failed.faultsBeforeFailure().isEmpty()
                && !spec.isDense()
                && spec.briefTurns().isEmpty();
    }

    private Optional<Shrunk> shrink() {
        DisputedValues disputed = DisputedValues.in(whole.violation().detail());
        Optional<Symptom> symptom = Simulator.of(whole.sim())
                .symptoms(id -> disputed.inData(id).isPresent())
                .stream()
                .min(Comparator.comparingLong(Symptom::firstEnd));
        long end = symptom.map(Symptom::firstEnd).orElse(whole.violation().at());
        return symptom.flatMap(this::guess)
                .or(() -> withSameFinding(brief(history.resolve(whole.plan()), turns.before(end) + 1)))
                .map(run -> VariationShrinker.shrink(variants.share(30), run))
                .filter(this::passesWithoutFaults)
                .map(run -> run.plan().faults().size() == 1
                        ? new Shrunk(run, true, Map.of())
                        : PlanShrinker.shrink(variants, run, 1))
                .filter(shrunk -> hasSameFinding(shrunk.run()))
                .map(shrunk -> shrunk.from(Shrunk.Source.BRIEF));
    }

    /** Tries the faults that have hit the wrong operation, the latest first, and then the next fault, which can have hit its background work. */
    private Optional<Ended> guess(Symptom symptom) {
        long start = symptom.attempts().get(0).lowerEndpoint();
        List<Begun> movable = history.begun().stream()
                .filter(fault -> FaultVariants.isMovable(fault.line().fault()))
                .toList();
        Stream<Begun> hitting = Lists.reverse(movable).stream()
                .filter(fault -> fault.time() <= symptom.firstEnd() && fault.end() >= start);
        Stream<Begun> next = movable.stream()
                .filter(fault -> fault.time() > symptom.firstEnd())
                .limit(1);
        for (Begun fault : Stream.concat(hitting, next).limit(GUESSES_MAX).toList()) {
            int omitted = turns.before(Math.min(start, fault.time()));
            Plan alone = history.resolve(whole.plan().withFaults(List.of(fault.line())));
            Plan moved = alone.withFaults(Lists.transform(alone.faults(), line -> earlierBy(omitted, line)));
            Optional<Ended> run = withSameFinding(brief(moved, turns.before(symptom.firstEnd()) - omitted + 1));
            if (run.isPresent()) {
                return run;
            }
        }
        return Optional.empty();
    }

    /** A line can wait for its step for several turns, so it may have to stop at the start of the load. */
    private TimedFault earlierBy(int omittedTurns, TimedFault line) {
        long earliest = Math.min(line.at(), turns.start());
        return new TimedFault(Math.max(earliest, line.at() - omittedTurns * turns.period()), line.fault());
    }

    private static Plan brief(Plan plan, int turns) {
        return RunSpec.replaying(plan).withBriefLoad(turns).given();
    }

    private Optional<Ended> withSameFinding(Plan plan) {
        return Optional.ofNullable(variants.failingLike(whole, plan)).filter(this::hasSameFinding);
    }

    private boolean hasSameFinding(Ended run) {
        return run instanceof Failed failed && FindingId.of(failed.failure()).equals(FindingId.of(whole.failure()));
    }

    /** A test can require more operations than a brief load has. Its brief plan would then fail even after a fix. */
    private boolean passesWithoutFaults(Ended brief) {
        Ended calm = variants.perform(brief.plan().withFaults(List.of()));
        return calm != null && Variants.passes(calm, whole);
    }
}
