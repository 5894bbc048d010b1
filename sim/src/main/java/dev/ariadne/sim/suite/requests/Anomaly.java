package dev.ariadne.sim.suite.requests;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.observe.WrongData;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * An experiment whose rows equal those of no serial order.
 *
 * @param participants the two requests of a race, or a failed request and any retry
 */
public record Anomaly(Subject subject, Mismatch mismatch, List<Participant> participants) {
    /**
     * One request of the experiment.
     *
     * @param result a phrase such as "returns 200"
     */
    public record Participant(String request, String result, List<Statement> statements) {}

    /**
     * A statement, a commit or a rollback.
     *
     * @param nanos the time of the machine's monotonic clock
     * @param commits whether it makes a write durable
     * @param fails whether the experiment has made it fail
     */
    public record Statement(
            long nanos, String sql, boolean writes, boolean commits, boolean fails, List<StackTraceElement> stack) {}

    /** The ID does not depend on the test, so that one bug is one finding. */
    public FindingId id() {
        return FindingId.of(
                GenericCheck.WRONG_DATA.title + " " + subject.text(),
                mismatch.difference().evidence().text());
    }

    /**
     * Returns whether two anomalies probably show one bug. Two calls can show it with different rows, and several endpoints can reach one faulty method.
     * An endpoint that does not lock its parent leaves an orphan with each deletion that removes that parent.
     */
    public boolean hasCauseOf(Anomaly other) {
        Subject theirs = other.subject;
        if (subject.equals(theirs)) {
            return true;
        } else if (subject.kind() != theirs.kind()
                || subject.racingWithDeletion().isPresent()
                        != theirs.racingWithDeletion().isPresent()) {
            return false;
        } else if (subject.racingWithDeletion().isPresent()
                && subject.racingWithDeletion().equals(theirs.racingWithDeletion())) {
            return true;
        }
        return mismatch.difference()
                        .evidence()
                        .equals(other.mismatch.difference().evidence())
                && (subject.kind() == Subject.Kind.FAULT
                        ? failedStatements().equals(other.failedStatements())
                        : !Collections.disjoint(subject.endpoints(), theirs.endpoints()));
    }

    /** A failed login and a failed logout of Essencium both leave an extra token, but fail at different statements. */
    private List<String> failedStatements() {
        return participants.stream()
                .flatMap(participant -> participant.statements.stream())
                .filter(Statement::fails)
                .map(Statement::sql)
                .toList();
    }

    /** Returns whether the experiment has two different requests, instead of a copy or a retry. */
    boolean hasOtherRequest() {
        return participants.stream().map(Participant::request).distinct().count() > 1;
    }

    /** Returns the tables whose rows differ from those of the closest serial order. */
    public List<String> tables() {
        WrongData data = mismatch.difference().data();
        return Stream.concat(data.surplus().stream(), data.lacking().stream())
                .distinct()
                .toList();
    }

    /** Returns a sentence that begins in lower case, because it follows a title. */
    public String description() {
        return subject.text() + " leaves " + mismatch.difference().identity() + ".";
    }
}
