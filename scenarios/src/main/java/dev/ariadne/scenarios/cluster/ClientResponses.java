package dev.ariadne.scenarios.cluster;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.RequestId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the responses that clients receive from each node, for the report of a liveness violation. */
public final class ClientResponses {
    private record Attempt(int node, String response) {}

    private final Map<RequestId, Attempt> attempts = new LinkedHashMap<>();
    private boolean isCounting;

    /** Discards the counts, and counts the requests that are sent from now on. */
    public void restart() {
        attempts.clear();
        isCounting = true;
    }

    public void sent(int node, RequestId id) {
        if (isCounting) {
            attempts.put(id, new Attempt(node, "timed out"));
        }
    }

    public void received(KvReply reply) {
        attempts.computeIfPresent(reply.id(), (id, attempt) -> new Attempt(attempt.node(), describe(reply)));
    }

    private static String describe(KvReply reply) {
        if (reply instanceof KvReply.Refused refused) {
            return "rejected as " + refused.reason();
        }
        return reply instanceof KvReply.Done ? "completed" : "outcome unknown";
    }

    /** Returns the counts by response and node, such as "timed out: 4 at node 1, 2 at node 3". */
    public String summary() {
        Map<String, Map<Integer, Integer>> counts = new TreeMap<>();
        for (Attempt attempt : attempts.values()) {
            counts.computeIfAbsent(attempt.response(), response -> new TreeMap<>())
                    .merge(attempt.node(), 1, Integer::sum);
        }
        return counts.isEmpty()
                ? "none"
                : counts.entrySet().stream()
                        .map(response -> response.getKey() + ": " + byNode(response.getValue()))
                        .collect(Collectors.joining("; "));
    }

    private static String byNode(Map<Integer, Integer> counts) {
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " at node " + count.getKey())
                .collect(Collectors.joining(", "));
    }
}
