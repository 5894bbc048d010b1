package dev.ariadne.sim.story;

import dev.ariadne.sim.engine.search.Inevitability;
import dev.ariadne.sim.engine.search.Inevitability.Moment;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.text.Abbreviation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Plots an {@link Inevitability} with one bar for each sampled time, in the terminal and on the HTML page.
 *
 * @param faults the faults of the failing run
 * @param describe describes a fault
 */
public record InevitabilityPlot(Inevitability result, List<TimedFault> faults, Function<TimedFault, String> describe) {
    private static final int BAR_WIDTH = 20;
    private static final int NOTE_WIDTH = 110;

    /** Returns the conclusion, followed by the plot. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(conclusion(), legend()));
        for (int i = 0; i < result.moments().size(); i++) {
            Moment moment = result.moments().get(i);
            int filled = Math.floorDiv(moment.failed() * BAR_WIDTH + result.runs() / 2, result.runs());
            String bar = "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled);
            lines.add(String.format(Locale.ROOT, "%14s  %s %4s  %s", time(moment.at()), bar, share(moment), note(i))
                    .stripTrailing());
        }
        return lines;
    }

    String html() {
        StringBuilder out =
                new StringBuilder("<section id=\"inevitable\"><h2>" + Page.escape(conclusion()) + "</h2>\n");
        out.append("<p class=\"soft\">").append(legend()).append("</p>\n<div class=\"plot\">\n");
        for (int i = 0; i < result.moments().size(); i++) {
            Moment moment = result.moments().get(i);
            out.append(String.format(
                    Locale.ROOT,
                    "<span>%s</span><span class=\"bar\"><i style=\"width:%s\"></i></span><span>%2$s</span><small>%s</small>\n",
                    time(moment.at()),
                    share(moment),
                    Page.escape(note(i))));
        }
        return out.append("</div></section>\n").toString();
    }

    private String conclusion() {
        List<Moment> moments = result.moments();
        int first = result.firstCertain();
        if (first == 0) {
            return "The failure was inevitable from the start: it does not depend on a particular schedule or fault.";
        }
        String from = time(moments.get(first - 1).at());
        String until = time(
                first == moments.size() ? result.failedAt() : moments.get(first).at());
        return "The failure became inevitable "
                + (from.equals(until) ? "at " + until : "between " + from + " and " + until) + ".";
    }

    private String legend() {
        return "Share of " + result.runs() + " continuations from each moment that fail in the same way:";
    }

    /** Names the last fault that began between the previous sampled time and this one. */
    private String note(int index) {
        long from = index == 0 ? 0 : result.moments().get(index - 1).at();
        long until = result.moments().get(index).at();
        if (faults.stream().anyMatch(fault -> fault.at() == until)) {
            return "just before the next fault";
        }
        return faults.stream()
                .filter(fault -> fault.at() >= from && fault.at() < until)
                .reduce((earlier, later) -> later)
                .map(fault -> "after: " + Abbreviation.middle(describe.apply(fault), NOTE_WIDTH))
                .orElse("");
    }

    private String share(Moment moment) {
        return 100L * moment.failed() / result.runs() + "%";
    }

    private static String time(long nanos) {
        return String.format(Locale.ROOT, "%d.%06d s", nanos / 1_000_000_000, nanos / 1_000 % 1_000_000);
    }
}
