package dev.ariadne.sim.suite.requests;

import dev.ariadne.sim.check.Direction;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.text.SqlTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * An experiment whose rows equal those of no serial order.
 *
 * @param participants the two requests of a race, or a failed request and any retry
 * @param remarks further sentences for the report
 */
public record Anomaly(Subject subject, Mismatch mismatch, List<Participant> participants, List<String> remarks) {
    /**
     * One request of the experiment.
     *
     * @param result a phrase such as "returns 200"
     * @param statements includes those of the request's background work
     */
    public record Participant(String request, String result, List<Statement> statements) {}

    /**
     * A statement, a commit or a rollback.
     *
     * @param nanos the time of the machine's monotonic clock at which it has taken effect
     * @param commits whether it makes a write durable
     * @param changedRows is empty unless the driver has returned that number
     * @param error the exception of a statement that the database has rejected, or an empty string
     * @param inBackground whether it runs on another thread than the request, such as that of a listener
     */
    public record Statement(
            long nanos,
            String sql,
            boolean writes,
            boolean commits,
            Fault fault,
            OptionalLong changedRows,
            String error,
            boolean inBackground,
            List<StackTraceElement> stack) {
        /** Returns whether the experiment has made it throw an exception. */
        public boolean fails() {
            return fault != Fault.NONE;
        }

        /** Returns whether it may have changed a row. */
        public boolean hasEffect() {
            return writes && fault != Fault.RESET && error.isEmpty() && changedRows.orElse(1) > 0;
        }
    }

    /** The ways in which an experiment makes a statement fail. */
    public enum Fault {
        NONE(""),
        RESET("FAILS: connection reset"),
        LOST_RESPONSE("SUCCEEDS, but its response is lost: connection reset");

        /** The note for the statement in a report. */
        public final String label;

        Fault(String label) {
            this.label = label;
        }
    }

    /** The worst kind comes first. A race needs no fault, and lost data is harder to repair than a duplicate. */
    public enum Severity {
        LOST_IN_A_RACE,
        LOST_AFTER_A_FAULT,
        EXTRA_IN_A_RACE,
        EXTRA_AFTER_A_FAULT
    }

    /** The ID does not depend on the test, so that one bug is one finding. */
    public FindingId id() {
        return FindingId.of(
                GenericCheck.WRONG_DATA.title + " " + subject.text(),
                mismatch.difference().evidence().text());
    }

    public Severity severity() {
        boolean losesData = mismatch.difference().evidence().facts().stream()
                .anyMatch(fact ->
                        fact.kind() == Evidence.Kind.DIRECTION && !fact.value().equals(Direction.EXTRA.name()));
        if (subject.isRace()) {
            return losesData ? Severity.LOST_IN_A_RACE : Severity.EXTRA_IN_A_RACE;
        }
        return losesData ? Severity.LOST_AFTER_A_FAULT : Severity.EXTRA_AFTER_A_FAULT;
    }

    /** Returns the two conflicting statements of a race, or nothing if several pairs could explain its rows. */
    public Optional<Conflict> conflict() {
        return subject.isRace() && participants.size() == 2
                ? Conflict.between(participants.get(0).statements, participants.get(1).statements, tables())
                : Optional.empty();
    }

    /**
     * Returns whether two anomalies probably show one bug. Two calls can show it with different rows, and several endpoints can reach one faulty
     * statement. An endpoint that does not lock its parent leaves an orphan with each deletion that removes that parent.
     */
    public boolean hasCauseOf(Anomaly other) {
        Subject theirs = other.subject;
        if (subject.equals(theirs)) {
            return true;
        } else if (subject.isRace() != theirs.isRace()) {
            return false;
        }
        boolean hasSameEvidence = mismatch.difference()
                .evidence()
                .equals(other.mismatch.difference().evidence());
        if (!subject.isRace()) {
            return subject.endpoints().equals(theirs.endpoints())
                    || !Collections.disjoint(abandonedInserts(), other.abandonedInserts())
                    || (hasSameEvidence && failedWrites().equals(other.failedWrites()));
        }
        Optional<String> faulty = faultyStatement();
        Optional<String> theirFaulty = other.faultyStatement();
        if (faulty.isPresent() && theirFaulty.isPresent()) {
            return faulty.equals(theirFaulty);
        }
        Optional<String> child = subject.racingWithDeletion();
        if (child.isPresent() != theirs.racingWithDeletion().isPresent()) {
            return false;
        }
        return (child.isPresent() && child.equals(theirs.racingWithDeletion()))
                || (hasSameEvidence && !Collections.disjoint(subject.endpoints(), theirs.endpoints()));
    }

    /** Returns the inserts of a lost commit whose tables are wrong. All requests that store their events in one outbox share such an insert. */
    private List<String> abandonedInserts() {
        return failedWrites().stream()
                .filter(sql -> subject.kind() == Subject.Kind.LOST_RESPONSE
                        && tables().stream().anyMatch(table -> SqlTables.insertsInto(sql, table)))
                .toList();
    }

    private Optional<String> faultyStatement() {
        return conflict()
                .filter(conflict -> conflict.kind() == Conflict.Kind.STALE_WRITE)
                .map(conflict -> conflict.second().sql());
    }

    /**
     * Returns the failed write, or the writes of the failed commit. A failed login and a failed logout of Essencium both leave an extra token, but
     * fail at different statements.
     */
    private List<String> failedWrites() {
        List<String> uncommitted = new ArrayList<>();
        for (Statement statement : participants.stream()
                .flatMap(participant -> participant.statements.stream())
                .toList()) {
            if (statement.fails()) {
                return statement.writes ? List.of(statement.sql) : uncommitted;
            } else if (statement.commits) {
                uncommitted.clear();
            } else if (statement.writes) {
                uncommitted.add(statement.sql);
            }
        }
        return List.of();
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
