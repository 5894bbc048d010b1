package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.scenarios.run.ScenarioRun;
import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.FailureRate;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints each kind of failure of a batch, with the command that replays its first run. */
final class FailureTable {
    private static final int TEXT_SHOWN = 240;
    private static final int SEEDS_SHOWN = 12;

    private FailureTable() {}

    /** @param files saves a plan and returns its file; null if seeds identify the runs */
    static void print(
            PrintWriter out, List<Group<ScenarioRun>> groups, long runs, @Nullable Function<Plan, Path> files) {
        if (!groups.isEmpty()) {
            out.printf(Locale.ROOT, "%n  %-6s %s%n", files == null ? "seeds" : "runs", "what failed");
        }
        for (Group<ScenarioRun> group : groups) {
            ScenarioRun first = group.first();
            Violation violation = Objects.requireNonNull(first.report().violation());
            String what = violation.oracle() + "  " + violation.what();
            String shown = what.length() > TEXT_SHOWN ? what.substring(0, TEXT_SHOWN) + "…" : what;
            out.printf(Locale.ROOT, "  %,6d %s%n", group.size(), shown);
            if (files == null) {
                String seeds = group.seeds().stream()
                        .limit(SEEDS_SHOWN)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "));
                out.println("         seeds " + seeds + (group.size() > SEEDS_SHOWN ? ", …; " : "; ")
                        + new FailureRate(group.size(), runs).advice());
            }
            out.println("         again: "
                    + (files == null
                            ? Reproduction.line(first.report().plan())
                            : Reproduction.line(files.apply(first.plan()))));
        }
    }
}
