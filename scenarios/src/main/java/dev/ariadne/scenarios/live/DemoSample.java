package dev.ariadne.scenarios.live;

import dev.ariadne.checker.edn.JsonWriter;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.scenarios.live.StaleReadHistory.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a {@link Demo} at one instant.
 *
 * @param run distinguishes this demo from an earlier one at the same address
 * @param seconds the time since the demo started
 * @param cuts the cut links, as pairs of sender and receiver
 * @param canCut whether links can be cut on this computer
 * @param meter the throughput and latency since the previous sample
 * @param events the recent events, oldest first
 * @param caption the tour's current caption, or empty if there is none
 * @param quorumLoss why there is no quorum, or empty if there is one
 * @param pendingChanges describes the membership changes that have not ended yet
 * @param changeDelay why the first of those changes is waiting, or empty if that is unknown
 * @param expectedViolation the latest violation that stale reads have caused, which the tally does not include
 */
record DemoSample(
        long run,
        double seconds,
        List<Node> nodes,
        List<List<Integer>> cuts,
        boolean canCut,
        Meter.Reading meter,
        LiveHistory.Tally tally,
        List<Event> events,
        String caption,
        String quorumLoss,
        List<String> pendingChanges,
        String changeDelay,
        boolean isLoadPaused,
        boolean hasStaleReads,
        @Nullable Violation expectedViolation) {
    /**
     * A member.
     *
     * @param state {@code up}, {@code starting}, {@code paused} or {@code down}
     * @param status null if the node does not respond
     */
    record Node(int id, String state, @Nullable NodeStatus status) {}

    /**
     * One line of the event log.
     *
     * @param number the sequence number, starting at 1
     * @param label the short text for the throughput chart, or empty if the chart omits the event
     */
    record Event(int number, double seconds, String text, Kind kind, String label) {
        enum Kind {
            PLAIN,
            /** The page also shows the event at the edge of the window. */
            NOTICE,
            /** A caption of the tour. */
            CAPTION
        }

        boolean isCaption() {
            return kind == Kind.CAPTION;
        }
    }

    /** Returns the number of finished operations, all of which have been checked. */
    long judged() {
        return tally.done() + tally.refused() + tally.unknown();
    }

    String verdict() {
        if (tally.answer() == Answer.NOT_LINEARIZABLE) {
            return "NOT linearizable: " + tally.text();
        }
        return (expectedViolation == null ? "" : "expected violation under stale reads; otherwise ")
                + "linearizable so far: " + tally.text();
    }

    /** A leader that has not yet learned of a later term is deposed, so other nodes may be ahead of it. */
    private String role(NodeStatus status) {
        boolean isOutdated = nodes.stream()
                .anyMatch(other -> other.status() != null && other.status().term() > status.term());
        return status.isLeader() && isOutdated
                ? "deposed leader"
                : status.role().toLowerCase(Locale.ROOT);
    }

    /** Formats the sample as JSON for the web page. */
    String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("run", run);
        json.put("seconds", rounded(seconds));
        json.put("nodes", nodes.stream().map(this::nodeJson).toList());
        json.put("cuts", cuts);
        json.put("canCut", canCut);
        json.put("perSecond", rounded(meter.perSecond()));
        json.put("p50", rounded(meter.p50Millis()));
        json.put("p99", rounded(meter.p99Millis()));
        json.put("judged", judged());
        json.put("updates", tally.updates());
        json.put("failed", tally.refused());
        json.put("unknown", tally.unknown());
        json.put("undecided", tally.undecided());
        json.put("linearizable", tally.answer() != Answer.NOT_LINEARIZABLE);
        json.put("verdict", verdict());
        json.put("caption", caption);
        json.put("quorumLoss", quorumLoss);
        json.put("pendingChanges", pendingChanges);
        json.put("changeDelay", changeDelay);
        json.put("isLoadPaused", isLoadPaused);
        json.put("hasStaleReads", hasStaleReads);
        json.put("contradiction", expectedViolation == null ? List.of() : contradiction(expectedViolation));
        json.put(
                "events",
                events.stream()
                        .filter(event -> !event.isCaption())
                        .map(DemoSample::json)
                        .toList());
        return JsonWriter.print(json);
    }

    private Map<String, Object> nodeJson(Node node) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", node.id());
        json.put("state", node.state());
        NodeStatus status = node.status();
        if (status != null) {
            json.put("role", role(status));
            json.put("term", status.term());
            json.put("commit", status.commit());
            json.put("applied", status.applied());
            json.put("diskHung", status.diskHung());
            json.put("last", status.log().last());
            json.put("snapshot", status.log().snapshot());
            json.put("terms", status.log().terms());
        }
        return json;
    }

    private static Map<String, Object> json(Event event) {
        return Map.of(
                "number",
                event.number(),
                "seconds",
                rounded(event.seconds()),
                "text",
                event.text(),
                "label",
                event.label(),
                "isNotice",
                event.kind() == Event.Kind.NOTICE);
    }

    private static List<Map<String, Object>> contradiction(Violation violation) {
        return violation.operations().stream()
                .map(operation -> Map.<String, Object>of(
                        "seconds",
                                rounded(Objects.requireNonNull(operation.completed())
                                                .nanos()
                                        / 1e9),
                        "text", violation.describe(operation)))
                .toList();
    }

    private static double rounded(double number) {
        return Math.round(number * 100) / 100.0;
    }

    /** Formats the sample as one line for the terminal. */
    String line() {
        String all = nodes.stream().map(this::text).collect(Collectors.joining("  "));
        return String.format(
                Locale.ROOT,
                "%s | %,.0f/s, p50 %.1f ms, p99 %.1f ms | %s",
                all
                        + (quorumLoss.isEmpty() ? "" : " | NO QUORUM")
                        + (changeDelay.isEmpty() ? "" : " | the membership change is waiting: " + changeDelay),
                meter.perSecond(),
                meter.p50Millis(),
                meter.p99Millis(),
                verdict());
    }

    private String text(Node node) {
        NodeStatus status = node.status();
        return status == null || !node.state().equals("up")
                ? node.id() + " " + node.state()
                : String.format(
                        Locale.ROOT,
                        "%d %s term %d commit %d applied %d",
                        node.id(),
                        role(status).replace('_', '-'),
                        status.term(),
                        status.commit(),
                        status.applied());
    }

    /** Formats the events after the given event number for the terminal, one line each. */
    List<String> news(int after) {
        return events.stream()
                .filter(event -> event.number() > after)
                .map(event -> String.format(
                        Locale.ROOT, "%6.1f s  %s%s", event.seconds(), event.isCaption() ? "» " : "", event.text()))
                .toList();
    }

    /** Returns the number of the last event. */
    int lastEvent() {
        return events.isEmpty() ? 0 : events.get(events.size() - 1).number();
    }
}
