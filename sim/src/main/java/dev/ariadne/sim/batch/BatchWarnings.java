package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.settings.ReplayLine;
import dev.ariadne.sim.story.Warnings;
import dev.ariadne.sim.text.Abbreviation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the warnings of a batch. The finding of a check or of a dense run comes with the command that turns it into a report. */
final class BatchWarnings {
    private final Runner runner;
    private final Map<Source, List<String>> warnings =
            new TreeMap<>(Comparator.comparing(Source::kind).thenComparing(Source::run, RunId.SIMPLEST_FIRST));

    /** The kinds are declared in the order of their importance. */
    private enum Kind {
        FAILURE,
        ALARM,
        OTHER,
    }

    private record Source(Kind kind, RunId run) {}

    BatchWarnings(Runner runner) {
        this.runner = runner;
    }

    /** Adds the warnings of a run that has not hung. */
    void add(RunResult run, Sim sim) {
        List<String> alarms = run.failure() == null ? Simulator.of(sim).alarms().warnings() : List.of();
        put(Kind.ALARM, run, alarms);
        put(
                Kind.OTHER,
                run,
                sim.warnings().stream()
                        .filter(warning -> !alarms.contains(warning))
                        .toList());
    }

    /** Adds a failure that would fail only a strict test. */
    void addFailure(RunResult run) {
        String detail =
                String.join(" ", Abbreviation.of(run.violation().detail())).replaceAll("\\s+", " ");
        put(Kind.FAILURE, run, List.of(run.headline() + "\n" + detail));
    }

    private void put(Kind kind, RunResult run, List<String> texts) {
        if (!texts.isEmpty()) {
            warnings.putIfAbsent(new Source(kind, RunId.of(run)), texts);
        }
    }

    List<String> lines() {
        return Warnings.ofRuns(warnings, source -> source.run.name(), this::replay);
    }

    private String replay(Source source) {
        if (!runner.isUsersTest() || (source.kind == Kind.OTHER && source.run.plan() == null)) {
            return "";
        }
        ReplayLine command = source.run.command(runner);
        return "\n    Replay: " + (source.kind == Kind.ALARM ? command.with(SimOption.STRICT, "true") : command).text();
    }
}
