package dev.ariadne.sim.debug.replay;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.debug.Breakpoint;
import dev.ariadne.sim.debug.EventStop;
import dev.ariadne.sim.debug.LineStop;
import dev.ariadne.sim.debug.LineSurvey;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code -Dsim.stopAt} for one replay, in a JVM that a debugger can attach to. The replay itself stops at an event. For an activity or
 * the failure, the replay only finds the place, and a repetition stops there.
 */
final class ReplayStop {
    private final Runner runner;
    private final String where;
    private final @Nullable Integer activityNumber;
    private final Breakpoint breakpoint = new Breakpoint();

    /** Whether the requested activity was recorded by its own thread, at its own line. */
    private boolean isAtOrigin;

    ReplayStop(Runner runner, String where) {
        this.runner = runner;
        this.where = where;
        activityNumber = EventStop.activityNamed(where);
    }

    /** Watches the replay. */
    void watch(Chronicle chronicle) {
        if (activityNumber != null) {
            chronicle.onActivity(activity -> {
                if (activity.number() == activityNumber) {
                    isAtOrigin = EventStop.isAtOrigin(activity);
                }
            });
        } else if (!where.equals(EventStop.FAILURE)) {
            EventStop.watch(chronicle, where, breakpoint);
        }
    }

    /** Repeats the replay with the stop, unless the replay has stopped already. Returns the run that stopped. */
    RunResult complete(TracedRun replay) {
        if (breakpoint.wasHit()) {
            return replay.result();
        }
        RunResult stopped = activityNumber == null ? stopAtFailure(replay) : stopAtActivity(replay, activityNumber);
        if (!breakpoint.wasHit()) {
            throw notReached(
                    "A repetition of the run did not reach '" + where + "'. Check the seed with -Dsim.repeat.");
        }
        return stopped;
    }

    private RunResult stopAtActivity(TracedRun replay, int number) {
        List<Activity> all = replay.chronicle().activities();
        if (number < 1 || number > all.size()) {
            throw notReached("The run has " + (all.isEmpty() ? "no activities" : "the activities a1 to a" + all.size())
                    + ", but not '" + where + "'. Use the options of the report's replay command.");
        }
        Activity activity = all.get(number - 1);
        StackTraceElement frame = isAtOrigin ? null : activity.origin().frames().get(0);
        return stop(replay, frame, activity, EventStop.describe(activity, replay.chronicle()));
    }

    private RunResult stopAtFailure(TracedRun replay) {
        SeedFailure failure = replay.result().failure();
        if (!where.equals(EventStop.FAILURE)) {
            throw notReached("The run has no event '" + where + "'. Its trace lists the events.");
        } else if (failure == null) {
            throw notReached("The run passes, so it has no failure. Use the options of the report's replay command.");
        }
        StackTraceElement frame = FailureKind.frame(failure.where()).orElse(null);
        // Other threads may execute the line again before an uncaught exception ends the run.
        Activity uncaught = replay.chronicle().activities().stream()
                .filter(activity -> activity.kind() == Activity.Kind.UNCAUGHT && frame != null)
                .filter(activity ->
                        activity.origin().frames().stream().limit(1).anyMatch(own -> isSameLine(own, frame)))
                .reduce((earlier, later) -> later)
                .orElse(null);
        return stop(replay, frame, uncaught, "the failure: " + replay.result().headline());
    }

    private static boolean isSameLine(StackTraceElement one, @Nullable StackTraceElement other) {
        return other != null && Objects.equals(Probes.Line.of(one), Probes.Line.of(other));
    }

    /** Stops before the execution of a line that led to the activity or the failure. Without such a line, stops where the run records it. */
    private RunResult stop(
            TracedRun replay, @Nullable StackTraceElement frame, @Nullable Activity activity, String description) {
        RunResult run = replay.result();
        Probes.Line line = frame == null ? null : Probes.Line.of(frame);
        if (frame != null && line != null && Agent.tryInstall()) {
            runner.isolate();
            LineSurvey survey = new LineSurvey(line, activity);
            var unused = survey.perform(traces -> runner.repeat(run, traces));
            if (survey.pass() > 0) {
                return new LineStop(frame, survey.pass(), description, breakpoint)
                        .perform(traces -> runner.repeat(run, traces));
            }
        }
        Chronicle chronicle = new Chronicle();
        EventStop.watch(chronicle, where, breakpoint);
        return runner.runTraced(run.seed(), run.given(), new Trace(chronicle));
    }

    private static BadSettingException notReached(String reason) {
        return new BadSettingException("-Dsim.stopAt: the replay did not halt. " + reason);
    }
}
