package dev.ariadne.sim.effects.compare;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.effects.rows.Responses;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A response that no serial order with the operation's rows has. The step is that of the request with this response. */
record ClientMismatch(Kind kind, Operation operation, int step, Row expected, Row actual) {
    /** The names of the constants are part of the IDs of findings. */
    enum Kind {
        STATUSES_OF_RACE,
        STALE_READ,
        POSSIBLY_STALE_READ,
        UNUSUAL_READ,
        RESPONSE,
        TWO_SUCCESSES;
    }

    static ClientMismatch closest(Kind kind, Operation operation, int step, List<Row> permitted, Row actual) {
        Row expected = permitted.stream()
                .min(Comparator.comparingInt(each -> each.differences(actual).size()))
                .orElseThrow();
        return new ClientMismatch(kind, operation, step, expected, actual);
    }

    /** Returns the names with which a test can ignore this difference. */
    Set<String> places() {
        return hasOtherStatus()
                ? Set.of(actual.table())
                : expected.differences(actual).stream()
                        .map(member -> new Column(actual.table(), member).place())
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    String describeValues() {
        return diff().lines.stream()
                .map(line -> line.label() + " is " + line.after() + " instead of " + line.before())
                .collect(Collectors.joining(", "));
    }

    private RowDiff diff() {
        return hasOtherStatus()
                ? new RowDiff(countsOf(statusOf(expected)), countsOf(statusOf(actual)))
                : new RowDiff(countsOf(expected), countsOf(actual));
    }

    private String remark() {
        return switch (kind) {
            case STATUSES_OF_RACE ->
                "The rows are those of a serial order, but in that order the request has another status.";
            case STALE_READ -> "The rows are right, but the read shows other rows for the whole recovery limit.";
            case TWO_SUCCESSES ->
                "If a second success gives the client nothing new, add " + Learned.settingFor(places()) + ".";
            case POSSIBLY_STALE_READ, UNUSUAL_READ, RESPONSE ->
                "If that is correct, add " + Learned.settingFor(places()) + ".";
        };
    }

    /** Groups the mismatches by their evidence, and describes the first of each group. */
    static List<Difference> describe(Stream<ClientMismatch> mismatches, List<Request> requests) {
        return Multimaps.asMap(Multimaps.index(mismatches.toList(), each -> each.evidence(requests))).values().stream()
                .map(group -> group.get(0).describe(group.size(), requests))
                .toList();
    }

    /** Each write can have its own bug, and an accepted finding about one member of a read must not hide another member. */
    private Evidence evidence(List<Request> requests) {
        String subject = switch (kind) {
            case STATUSES_OF_RACE -> writes(requests);
            case STALE_READ -> actual.table() + " after " + writes(requests);
            case POSSIBLY_STALE_READ, UNUSUAL_READ -> actual.table() + " " + differingMembers();
            case RESPONSE -> actual.table() + (hasOtherStatus() ? " " + Responses.STATUS : "");
            case TWO_SUCCESSES -> actual.table();
        };
        return Evidence.of(Evidence.Kind.REQUEST, subject).and(Evidence.Kind.PART, kind);
    }

    /** If the statuses differ, the bodies have nothing in common. */
    private boolean hasOtherStatus() {
        return expected.differences(actual).contains(Responses.STATUS);
    }

    private String differingMembers() {
        return hasOtherStatus()
                ? Responses.STATUS + " " + actual.wholeValueOf(Responses.STATUS)
                : expected.differences(actual).stream()
                        .map(ResponseMasks::generalize)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(" "));
    }

    private String writes(List<Request> requests) {
        return String.join(
                " and ",
                Lists.transform(
                        operation.stepsOfTail(), each -> requests.get(each).name()));
    }

    private String headline(List<Request> requests) {
        String request = actual.table();
        String cause = operation.tail.isEmpty()
                ? ""
                : operation.isRace ? " after a race of " + writes(requests) : " after a failed " + writes(requests);
        return switch (kind) {
            case STATUSES_OF_RACE -> "A race of " + writes(requests) + " had statuses that no serial order has";
            case STALE_READ -> request + " contradicts the rows" + cause;
            case POSSIBLY_STALE_READ -> request + " returned the result of another order, although the rows are right";
            case UNUSUAL_READ -> request + " returned an unusual result at the end, although the rows are right";
            case RESPONSE -> request + " had an unusual response, although the rows are right";
            case TWO_SUCCESSES ->
                "Two copies of " + request + " succeeded with different responses, although a repetition is rejected";
        };
    }

    private Difference describe(int operations, List<Request> requests) {
        String headline = headline(requests);
        List<String> introduction = new ArrayList<>(List.of(
                headline + " (" + operation.id
                        + (operations == 1 ? "" : ", and " + Quantities.count(operations - 1, "more operation")) + ").",
                operation.describeResponses(requests)));
        RowDiff diff = diff();
        List<String> remarks = List.of(remark());
        List<String> lines = new ArrayList<>(introduction);
        lines.addAll(
                kind == Kind.TWO_SUCCESSES
                        ? diff.sideBySide("one copy", "the other copy")
                        : diff.sideBySide("closest serial order", "this run"));
        lines.addAll(remarks);
        WrongData data = new WrongData(
                String.join("\n", lines),
                List.of(),
                List.of(),
                List.of(operation.id),
                List.of(),
                operation.tail.isEmpty() ? 0 : operation.tail.get(0).startNanos,
                new WrongData.Parts(introduction, diff.changes(), remarks));
        return new Difference(step, headline, evidence(requests), data);
    }

    private static Row statusOf(Row response) {
        return Row.whole(response.table(), ImmutableMap.of(Responses.STATUS, response.wholeValueOf(Responses.STATUS)));
    }

    private static Counts countsOf(Row row) {
        return Counts.of(Stream.of(row));
    }
}
