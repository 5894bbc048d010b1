package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.run.ScenarioStatistics;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;

/** Describes a replayed run for a reader who does not know the trace format. The trace file has all events. */
final class ReplayNarration {
    /** A part of the message with which recovery rejects a disk that has no log. */
    private static final String NOT_FORMATTED = " is not formatted";

    private static final int WIDTH = 100;

    private final PrintWriter out;

    /** The reason for the latest failed start of each process that has not started since. */
    private final Map<Long, String> failedStarts = new HashMap<>();

    /** The latest line about the role or the end of each process. */
    private final Map<Long, String> states = new HashMap<>();

    ReplayNarration(PrintWriter out) {
        this.out = out;
    }

    /** Prints an event if it is one of the main events. Repetitions of a role or of a failed start are omitted. */
    void printIfMain(Event event, Chronicle chronicle) {
        Sentences sentences = new Sentences(chronicle::nameOf);
        switch (event.type()) {
            case NEMESIS, HEAL -> print(event, sentences.what(event));
            case CRASH, HALT, FAIL, ROLE -> {
                if (!event.is(EventKind.CRASH)) {
                    failedStarts.remove(event.subject());
                }
                String text = sentences.who(event) + (event.is(EventKind.ROLE) ? " is " : " ") + sentences.what(event);
                if (!text.equals(states.put(event.subject(), text)) || !event.is(EventKind.ROLE)) {
                    print(event, text);
                }
            }
            case BOOT_FAIL -> {
                String reason = event.lifecycle().reason();
                if (!reason.equals(failedStarts.put(event.subject(), reason))) {
                    String text = reason.contains(NOT_FORMATTED)
                            ? "stays down, as it must: with its empty disk, it could vote twice in a term"
                            : sentences.what(event);
                    print(event, sentences.who(event) + " " + text);
                }
            }
            default -> {}
        }
    }

    /** Prints the summary and the verdict of a run in which no check has failed. */
    void printSummary(ScenarioStatistics counts) {
        String text = "This run lasted " + Quantities.duration(counts.get(Count.SIMULATED_MILLIS) * 1_000_000)
                + " of simulated time, with " + Quantities.count(counts.get(Count.FAULTS), "fault") + " and "
                + Quantities.count(counts.get(Count.TERMS_WITH_LEADER), "elected leader") + ". The clients completed "
                + Quantities.count(counts.get(Count.OPERATIONS_DONE), "operation") + ".";
        if (counts.get(Count.FAULTS) > 0) {
            text += " A node that stops or stays down because of a fault is not a failure.";
        }
        Lines.wrap(text, WIDTH).forEach(out::println);
        out.println("PASSED: no check failed"
                + (counts.get(Count.UNDECIDED) > 0 ? ", but the check of linearizability reached no verdict." : "."));
    }

    private void print(Event event, String text) {
        out.println(Quantities.seconds(event.time()) + "  " + text);
    }
}
