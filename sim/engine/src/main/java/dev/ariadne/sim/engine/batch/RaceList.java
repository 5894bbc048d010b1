package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.check.RaceCheck;
import dev.ariadne.sim.engine.finding.RunId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Collects the data races of several runs, one for each field. */
public final class RaceList {
    private final Runner runner;
    private final Map<String, Entry> entries = new TreeMap<>();
    private int checkedRuns;
    private int incompleteRuns;

    private record Entry(RaceCheck.Listed listed, RunId run) {}

    public RaceList(Runner runner) {
        this.runner = runner;
    }

    public void add(RunResult run) {
        if (run instanceof RunResult.Ended ended) {
            RaceCheck check = Simulator.of(ended.sim()).races();
            checkedRuns += check.hasDetector() ? 1 : 0;
            incompleteRuns += check.hasStoppedEarly() ? 1 : 0;
            check.races().forEach(race -> add(new Entry(race, RunId.of(run))));
        }
    }

    public void addAll(RaceList other) {
        other.entries.values().forEach(this::add);
    }

    private void add(Entry entry) {
        entries.merge(
                entry.listed.race().subject(),
                entry,
                (known, other) -> known.listed.orBetter(other.listed).equals(known.listed) ? known : other);
    }

    Optional<String> summary() {
        return Optional.of("Race detector: " + Quantities.count(checkedRuns, "sampled run")
                        + (incompleteRuns == 0 ? "" : ", of which " + incompleteRuns + " reached the limit on accesses")
                        + "; stale reads are not simulated")
                .filter(any -> checkedRuns > 0);
    }

    /** Returns the stacks and the replay command of each selected race. */
    public List<String> describe(Predicate<RaceCheck.Listed> isSelected) {
        List<String> lines = new ArrayList<>();
        for (Entry entry : entries.values()) {
            if (isSelected.test(entry.listed)) {
                lines.addAll(entry.listed.race().lines());
                lines.add("  Replay: " + entry.run.command(runner).text());
            }
        }
        return lines;
    }
}
