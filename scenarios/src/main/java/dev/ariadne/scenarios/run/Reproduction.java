package dev.ariadne.scenarios.run;

import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.zookeeper.ZooKeeper;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Formats the command that reproduces a failure. */
public final class Reproduction {
    private Reproduction() {}

    /** Returns the command that replays a seed or a plan, given the arguments that select the scenario. It ends with the commit for which it is valid. */
    public static ReplayLine of(List<String> scenario) {
        return new ReplayLine(options -> line(scenario, options), Map.of());
    }

    /** Returns the command that replays the seed of a plan. */
    public static String line(Plan plan) {
        List<String> words = new ArrayList<>(List.of(plan.scenario()));
        if (plan.knobs().containsKey("version")) {
            words.addAll(List.of("--version", plan.knobs().get("version")));
        }
        ZooKeeper.known(plan).forEach(text -> words.addAll(List.of("--known", text)));
        return line(words, Map.of(SimOption.SEED.property, Long.toString(plan.seed())));
    }

    /** Describes the failure of a seed in two lines. */
    public static String of(RunReport report) {
        return "FAILED " + report.violation() + System.lineSeparator() + "again: " + line(report.plan());
    }

    private static String line(List<String> scenario, Map<String, String> options) {
        List<String> words = new ArrayList<>(List.of(CommandLines.launcher(), "replay"));
        if (options.containsKey(SimOption.SEED.property)) {
            scenario.forEach(word -> words.add(BuildTool.quoted(word)));
        }
        options.forEach((name, value) -> words.add(Options.flag(name) + " " + BuildTool.quoted(value)));
        Optional<String> version = Launcher.isInstalled()
                ? Optional.of(CommandLines.VERSION)
                : BuildTool.commit().map(commit -> "on commit " + commit);
        return String.join(" ", words)
                + version.map(comment -> "    # " + comment).orElse("");
    }

    /** Describes a seed's random choices: its non-default settings, and the number of faults of each kind. */
    public static String draw(RunResult run) {
        SortedMap<String, String> usual = Knobs.USUAL.toText();
        String knobs = run.plan().knobs().entrySet().stream()
                .filter(knob -> !knob.getValue().equals(usual.get(knob.getKey())))
                .map(knob -> knob.getKey() + "=" + knob.getValue())
                .collect(Collectors.joining(" "));
        String faults = run.asEnded().sim().nemesis().effects().entrySet().stream()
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
        return Launcher.isInstalled()
                ? CommandLines.VERSION.replace(' ', '-')
                : BuildTool.commit().orElse("unknown");
    }
}
