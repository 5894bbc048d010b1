package dev.ariadne.scenarios.run;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.sim.engine.run.Statistics;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Interprets the {@link Statistics} of a scenario's runs. */
public record ScenarioStatistics(Statistics totals) {
    /** The meanings of the numbers that follow the runs and the failures in {@link Statistics#RUNS}. */
    private static final List<String> SHARES =
            List.of("seeds that committed under faults", "seeds with leaders in several terms", "seeds left undecided");

    /** Returns statistics in which all counters and situations of a scenario are zero. */
    public static Statistics empty(PlanSource scenario) {
        Statistics totals = new Statistics();
        scenario.counts().forEach(count -> totals.add(Statistics.COUNT + count, 0));
        scenario.situations().forEach(name -> totals.addSituation(name, 0));
        return totals;
    }

    static void add(PlanSource scenario, RunReport run, Statistics totals) {
        scenario.counts()
                .forEach(count ->
                        totals.add(Statistics.COUNT + count, run.counts().get(count)));
        run.situations().forEach(totals::addSituation);
        long hasCommitted = run.counts().get(Count.DONE_UNDER_FAULTS) > 0 ? 1 : 0;
        long hasChangedLeader = run.counts().get(Count.TERMS_WITH_LEADER) > 1 ? 1 : 0;
        long isUndecided = run.counts().get(Count.UNDECIDED) > 0 ? 1 : 0;
        totals.add(Statistics.RUNS, 0, 0, hasCommitted, hasChangedLeader, isUndecided);
    }

    public long get(Count count) {
        return totals.get(Statistics.COUNT + count, 0);
    }

    /** Returns the activities that the scenario requires but that did not occur in the batch. */
    public List<String> missing(PlanSource scenario) {
        List<String> missing = new ArrayList<>();
        require(Count.OPERATIONS_DONE, "no operation completed", missing);
        require(Count.TERMS_WITH_LEADER, "no leader was elected", missing);
        if (scenario.hasFaults()) {
            require(Count.FAULTS, "no fault was planned", missing);
            require(Count.DONE_UNDER_FAULTS, "no operation completed during faults", missing);
            if (totals.effectiveFaults().isEmpty()) {
                missing.add("no fault had an effect");
            }
        }
        return missing;
    }

    private void require(Count count, String otherwise, List<String> missing) {
        if (get(count) == 0) {
            missing.add(otherwise);
        }
    }

    /** Prints a summary of one or two lines. */
    public void print(PrintWriter out, String name, double seconds, List<String> missing) {
        long runs = totals.runs();
        long failures = totals.failures();
        out.printf(Locale.ROOT, "%s, %,d seeds in %.1f s: ", name, runs, seconds);
        out.println(failures == 0 ? "nothing found" : failures + " of " + runs + " seeds failed");
        if (!missing.isEmpty()) {
            out.println("VACUOUS: " + String.join(", ", missing));
        }
    }

    /** Prints the tables of all runs, and the figures that only a scenario has. */
    public void printTables(PrintWriter out) {
        totals.tables().forEach(out::println);
        out.println();
        long runs = totals.runs();
        for (int i = 0; i < SHARES.size() && get(Count.TERMS_WITH_LEADER) > 0; i++) {
            out.printf(
                    Locale.ROOT,
                    "  %-40s %6.2f %%%n",
                    SHARES.get(i),
                    100.0 * totals.get(Statistics.RUNS, 2 + i) / runs);
        }
        double cpuSeconds = get(Count.CPU_MICROS) / 1e6;
        if (cpuSeconds > 0) {
            out.printf(
                    Locale.ROOT,
                    "  per CPU-second: %,.1f seeds, %,.0f simulated seconds, %,.0f messages delivered%n%n",
                    runs / cpuSeconds,
                    get(Count.SIMULATED_MILLIS) / 1e3 / cpuSeconds,
                    get(Count.MESSAGES_DELIVERED) / cpuSeconds);
        }
    }
}
