package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.sim.batch.BuildTool;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.nemesis.Plan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Formats the command that reproduces a failure. */
public final class Reproduction {
    private Reproduction() {}

    /** Returns the command, and the commit for which it is valid. */
    public static String line(Plan plan) {
        List<String> words = new ArrayList<>(List.of(plan.scenario()));
        words.addAll(TestedSystem.of(plan.scenario()).options(plan));
        return line(String.join(" ", words) + " --seed " + plan.seed());
    }

    /** Returns the command for a plan file. */
    public static String line(Path plan) {
        return line("--plan " + plan);
    }

    private static String line(String what) {
        return Launcher.command() + " replay " + what + "    # "
                + (Launcher.isInstalled() ? Launcher.VERSION : "on commit " + commit());
    }

    /** Describes the failure of a seed in two lines. */
    public static String of(RunReport report) {
        return of(report, line(report.plan()));
    }

    /** Describes the failure of a plan file in two lines. */
    public static String of(RunReport report, Path plan) {
        return of(report, line(plan));
    }

    private static String of(RunReport report, String line) {
        return "FAILED " + report.violation() + System.lineSeparator() + "again: " + line;
    }

    /** Describes a seed's random choices: its non-default settings, and the number of faults of each kind. */
    public static String draw(Plan plan, SortedMap<String, Effect> effects) {
        SortedMap<String, String> usual = Knobs.USUAL.toText();
        String knobs = plan.knobs().entrySet().stream()
                .filter(knob -> !knob.getValue().equals(usual.get(knob.getKey())))
                .map(knob -> knob.getKey() + "=" + knob.getValue())
                .collect(Collectors.joining(" "));
        String faults = effects.entrySet().stream()
                .map(fault -> fault.getValue().planned() + " " + fault.getKey())
                .collect(Collectors.joining(", "));
        return "generated: " + (knobs.isEmpty() ? "default settings" : knobs) + "; faults: "
                + (faults.isEmpty() ? "none" : faults);
    }

    /**
     * Returns the working directory's commit, with a mark if it has uncommitted changes, or the version of an installed
     * archive.
     */
    public static String commit() {
        if (Launcher.isInstalled()) {
            return Launcher.VERSION.replace(' ', '-');
        }
        String commit = BuildTool.commit();
        return commit.isEmpty() ? "unknown" : commit;
    }
}
