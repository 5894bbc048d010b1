package dev.ariadne.sim.engine.report;

import dev.ariadne.sim.debug.EventStop;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.world.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Writes the commands of a report that stop a replay in a debugger. */
final class DebugCommands {
    /** The number of key events that fit in the report's line. */
    private static final int EVENTS_SHOWN = 3;

    private DebugCommands() {}

    /** Returns the command that replays a run and stops at one of its activities, in the thread that performs it. */
    static String stopAt(Activity activity, ReplayLine replay) {
        return replay.with(SimOption.STOP_AT, EventStop.nameOf(activity)).text();
    }

    /** Returns the command that replays a run and stops at its failure. */
    static String stopAtFailure(ReplayLine replay) {
        return replay.with(SimOption.STOP_AT, EventStop.FAILURE).text();
    }

    /** Returns the report's advice for a run that the given command replays. For a test, also writes a file with the command of each key event. */
    static String publish(Runner runner, TracedRun traced, Diagnosis diagnosis, ReplayLine replay) {
        if (!runner.isUsersTest()) {
            String last = Integer.toString(traced.chronicle().events().size() - 1);
            return replay.with(SimOption.STOP_AT, last).text();
        }
        List<Activity> events = keyEvents(traced, diagnosis);
        String atFailure = stopAtFailure(replay);
        StringBuilder file = new StringBuilder();
        List<String> names = new ArrayList<>();
        Set<String> lines = new TreeSet<>();
        for (Activity event : events) {
            file.append("# ")
                    .append(EventStop.describe(event, traced.chronicle()).replace('\n', ' '))
                    .append('\n');
            file.append(stopAt(event, replay)).append("\n\n");
            String line = event.origin().line();
            if (names.size() < EVENTS_SHOWN && !line.isEmpty() && lines.add(line)) {
                names.add(EventStop.nameOf(event) + " (" + line + ")");
            }
        }
        file.append("# ")
                .append(traced.result().headline())
                .append('\n')
                .append(atFailure)
                .append('\n');
        String name = diagnosis.stem() + ".debug.txt";
        runner.folder.write(name, file.toString());
        String option = BuildTool.current() == BuildTool.GRADLE ? SimOption.STOP_AT.variable() : "-Dsim.stopAt";
        names.add(0, EventStop.FAILURE);
        // The line has no NAME=VALUE, because a script that collects the report's options would then wait for a
        // debugger.
        return "set " + option + " to " + String.join(" or ", names)
                + (events.size() >= names.size() ? "; more in " + name : "");
    }

    /** Returns the activities that the report describes. */
    private static List<Activity> keyEvents(TracedRun traced, Diagnosis diagnosis) {
        List<Activity> all = traced.chronicle().activities();
        return diagnosis.keyActivities().stream()
                .filter(event -> event.number() >= 1 && event.number() <= all.size())
                .toList();
    }
}
