package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.Steps;
import dev.ariadne.sim.world.Draws;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Aims a random reset at a message from one server to another, such as an SQL statement. A request leaves a partial write if it fails between two
 * statements, which a reset at a random time hardly ever hits. The plan records the step, so a replay does not need this class.
 */
final class StatementResets {
    /** Each step that a server passes for the first time gets the waiting reset with this probability. A higher value seldom reaches the last statement of a request. */
    private static final double CHANCE = 0.25;

    private static final long NOT_WAITING = Long.MAX_VALUE;

    private final Nemesis nemesis;
    private final StepNemesis atSteps;
    private final FaultScope scope;
    private final Draws draws;
    private final Set<String> passed = new LinkedHashSet<>();
    private long waitingSince = NOT_WAITING;

    StatementResets(Nemesis nemesis, StepNemesis atSteps, FaultScope scope, Draws draws) {
        this.nemesis = nemesis;
        this.atSteps = atSteps;
        this.scope = scope;
        this.draws = draws;
    }

    /** Lets a reset wait for a step from the given time on. It replaces any reset that is still waiting. */
    void arm(long nanos) {
        waitingSince = nanos;
        passed.clear();
    }

    /** Returns whether the reset has begun at a pass. */
    boolean offer(Steps.Pass pass, long now) {
        Step step = pass.step();
        if (now < waitingSince
                || !scope.victims().contains(pass.machine())
                || !scope.servers().contains(pass.machine())
                || !scope.servers().contains(pass.peer())
                || pass.machine() == pass.peer()
                || !passed.add(pass.machine() + " " + step.id() + " " + pass.peer())
                || !draws.chance(CHANCE)) {
            return false;
        }
        String site = step.name(pass.peer(), /* isOfRole= */ false).toString();
        TimedFault line = new TimedFault(
                waitingSince, new Fault.AtSite(pass.machine(), site, 1, new Fault.Reset(pass.machine(), pass.peer())));
        waitingSince = NOT_WAITING;
        return atSteps.tryToBegin(line, pass, aimed -> nemesis.beginAtStep(FaultKind.RESET.name(), line, aimed));
    }
}
