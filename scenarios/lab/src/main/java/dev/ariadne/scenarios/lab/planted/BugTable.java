package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Joiner;
import dev.ariadne.scenarios.lab.planted.PlantedBug.Kind;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;

/** Formats the results of planted bugs for the terminal and for the documentation. */
final class BugTable {
    private static final String ROW = "%-48s %-12s %-18s %6s %7s %7s %-20s %s%n";

    private BugTable() {}

    static void head(PrintWriter out) {
        out.printf(ROW, "change", "rows", "scenario", "CPU s", "found", "median", "first oracle", "expected oracle");
    }

    static void line(PrintWriter out, PlantedBugResult caught) {
        PlantedBug bug = caught.bug();
        out.printf(
                ROW,
                bug.name(),
                Joiner.on(' ').join(bug.rows()),
                bug.scenario().text(),
                caught.medianCpuSeconds(),
                found(caught),
                caught.median(),
                Objects.requireNonNullElse(caught.oracle(), "none"),
                caught.verdict());
    }

    private static String found(PlantedBugResult caught) {
        return caught.found() + " of " + caught.ranges().size();
    }

    /** Prints a Markdown table. */
    static void markdown(PrintWriter out, List<PlantedBugResult> all) {
        out.println(
                "| change | rows | what is different | scenario | found | median seed | first oracle | expected oracle |");
        out.println("|---|---|---|---|---:|---:|---|---|");
        for (PlantedBugResult caught : all) {
            PlantedBug bug = caught.bug();
            out.printf(
                    "| `%s` | %s | %s | %s | %s | %s | %s | %s |%n",
                    bug.name(),
                    Joiner.on(", ").join(bug.rows()),
                    bug.summary(),
                    bug.scenario().text(),
                    found(caught),
                    caught.found() == 0 ? "" : caught.median(),
                    Objects.requireNonNullElse(caught.oracle(), ""),
                    caught.verdict());
        }
    }

    /** Summarizes how many changes of each kind had the expected result. */
    static String sum(List<PlantedBugResult> all) {
        return Joiner.on(", ")
                .join(
                        sum(all, Kind.BUG, "bugs found"),
                        sum(all, Kind.BENIGN, "benign changes passed"),
                        sum(all, Kind.LEAK, "leaks found"));
    }

    private static String sum(List<PlantedBugResult> all, Kind kind, String what) {
        List<PlantedBugResult> some =
                all.stream().filter(caught -> caught.bug().kind() == kind).toList();
        return some.stream().filter(PlantedBugResult::isAsExpected).count() + " of " + some.size() + " " + what;
    }
}
