package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.engine.cause.SideBySide;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.text.SqlText;
import dev.ariadne.sim.world.Activity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A committed transaction, as a report shows it.
 *
 * @param machine the name of the client's machine
 * @param acknowledgement the offset in the server's stream of the response to the commit
 */
record Transaction(ClientConnection client, String machine, List<Step> steps, long acknowledgement) {
    private static final int STEPS_SHOWN_MAX = 6;

    private static final int STATEMENT_MAX = 120;
    private static final int RESULT_MAX = 170;

    /**
     * A statement of the transaction.
     *
     * @param order the position among all statements of the server, by completion
     * @param send the client's write of the statement; null if it was not recorded
     * @param place returns the source lines, or an empty string. A report needs them for only a few statements.
     */
    record Step(Statement statement, int order, @Nullable Activity send, Supplier<String> place) {
        String line() {
            return place.get();
        }

        /** Returns " at" followed by the source line, or an empty string if the line is unknown. */
        String at() {
            return line().isEmpty() ? "" : " at " + line();
        }

        /** Returns the stack frames of the user's code that sent the statement, or none if they are unknown. */
        List<StackTraceElement> frames() {
            return send == null ? List.of() : send.origin().frames();
        }

        String thread() {
            return send == null ? "" : send.origin().thread();
        }
    }

    Step last() {
        return steps.get(steps.size() - 1);
    }

    List<Step> writes() {
        return steps.stream().filter(step -> step.statement.hasWritten()).toList();
    }

    boolean writesAnyOf(DisputedValues disputed) {
        return writes().stream()
                .anyMatch(step -> disputed.inData(step.statement.wholeText()).isPresent());
    }

    /** Returns the machine and the thread. */
    String actor() {
        return machine + (last().thread().isEmpty() ? "" : ", thread \"" + last().thread() + "\"");
    }

    /** Returns the first few key steps and the commit. */
    List<Step> keySteps(Predicate<Step> isKey) {
        return Stream.concat(steps.stream().filter(isKey).limit(STEPS_SHOWN_MAX - 1), Stream.of(last()))
                .distinct()
                .toList();
    }

    /** Returns the rows of a table with two columns, in the order in which the server completed the statements. */
    static List<SideBySide.Step> interleave(List<Step> left, List<Step> right) {
        List<SideBySide.Step> rows = new ArrayList<>();
        Stream.concat(left.stream(), right.stream())
                .sorted(Comparator.comparingInt(Step::order))
                .forEach(step -> rows.add(new SideBySide.Step(
                        step.statement.completedAt, left.contains(step), describe(step.statement), step.line())));
        return rows;
    }

    private static String describe(Statement statement) {
        String text = SqlText.shorten(statement.wholeText(), STATEMENT_MAX);
        String result = Texts.clip(statement.result(), RESULT_MAX);
        long waitedMicros = (statement.completedAt - statement.receivedAt) / 1_000;
        return (text.equalsIgnoreCase(result) ? text : text + "\n-> " + result)
                + (statement.hasWaited && waitedMicros > 0 ? " (after waiting " + waitedMicros / 1_000.0 + " ms)" : "");
    }

    /** Returns the socket writes with which the client sent the steps, in order. */
    static List<Activity> sends(List<Step> left, List<Step> right) {
        return Stream.concat(left.stream(), right.stream())
                .map(Step::send)
                .filter(Objects::nonNull)
                .distinct()
                .sorted(Comparator.comparingInt(Activity::number))
                .toList();
    }
}
