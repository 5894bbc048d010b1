package dev.ariadne.scenarios.lab.campaign;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.run.ScenarioStatistics;
import dev.ariadne.sim.engine.run.Statistics;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The result of consecutive seeds of one scenario, small enough for one line of a file.
 *
 * @param failures the seed and the oracle of each failed run, as in {@code 17:OneVote}
 * @param met the situations that at least one run reached
 * @param felt the kinds of faults that had an effect in at least one run
 */
record CampaignChunk(
        Scenario scenario,
        long from,
        long count,
        double cpuSeconds,
        double simulatedSeconds,
        List<String> failures,
        SortedSet<String> met,
        SortedSet<String> felt) {
    static CampaignChunk of(Scenario scenario, long from, Statistics totals, List<String> failures) {
        ScenarioStatistics counts = new ScenarioStatistics(totals);
        return new CampaignChunk(
                scenario,
                from,
                totals.runs(),
                counts.get(Count.CPU_MICROS) / 1e6,
                counts.get(Count.SIMULATED_MILLIS) / 1e3,
                failures,
                new TreeSet<>(totals.reached()),
                new TreeSet<>(totals.effectiveFaults()));
    }

    String toLine() {
        Joiner comma = Joiner.on(',');
        return Joiner.on('\t')
                .join(
                        scenario.text(),
                        from,
                        count,
                        cpuSeconds,
                        simulatedSeconds,
                        comma.join(failures),
                        comma.join(met),
                        comma.join(felt));
    }

    /** @throws IllegalArgumentException if the line is malformed */
    static CampaignChunk parse(String line) {
        List<String> fields = Splitter.on('\t').splitToList(line);
        if (fields.size() != 8) {
            throw new IllegalArgumentException("a line must have 8 fields, not " + fields.size());
        }
        return new CampaignChunk(
                Scenario.named(fields.get(0)),
                Long.parseLong(fields.get(1)),
                Long.parseLong(fields.get(2)),
                Double.parseDouble(fields.get(3)),
                Double.parseDouble(fields.get(4)),
                names(fields.get(5)),
                new TreeSet<>(names(fields.get(6))),
                new TreeSet<>(names(fields.get(7))));
    }

    private static List<String> names(String joined) {
        return Splitter.on(',').omitEmptyStrings().splitToList(joined);
    }
}
