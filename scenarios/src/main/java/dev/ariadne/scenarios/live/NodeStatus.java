package dev.ariadne.scenarios.live;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.story.Replication;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The status that a node reports.
 *
 * @param at the time when the response arrived, from {@link System#nanoTime}
 * @param role the Raft role, such as {@code LEADER}
 */
public record NodeStatus(
        long at,
        int id,
        String role,
        long term,
        long commit,
        long applied,
        boolean diskFull,
        boolean diskHung,
        Replication.Log log) {
    public boolean isLeader() {
        return role.equals("LEADER");
    }

    /** Returns the node that claims to be the leader. If several do, returns the one with the highest term. */
    static Optional<Integer> leader(Collection<NodeStatus> all) {
        return all.stream()
                .filter(NodeStatus::isLeader)
                .max(Comparator.comparingLong(NodeStatus::term))
                .map(NodeStatus::id);
    }

    /** Queries the status of nodes. Thread-safe. */
    static final class Probe {
        private static final Duration PATIENCE = Duration.ofMillis(500);

        private final HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(PATIENCE)
                .build();

        /** Queries all nodes in parallel. The result omits nodes that do not respond in time. */
        Map<Integer, NodeStatus> ask(Map<NodeId, Address> servers) throws InterruptedException {
            Map<NodeId, CompletableFuture<@Nullable NodeStatus>> asked = new LinkedHashMap<>();
            servers.forEach((id, address) -> asked.put(id, ask(address)));
            Map<Integer, NodeStatus> answers = new TreeMap<>();
            for (CompletableFuture<@Nullable NodeStatus> answer : asked.values()) {
                try {
                    NodeStatus status = answer.get();
                    if (status != null) {
                        answers.put(status.id(), status);
                    }
                } catch (ExecutionException e) {
                    throw new AssertionError("a failed status request must yield null instead of an exception", e);
                }
            }
            return answers;
        }

        private CompletableFuture<@Nullable NodeStatus> ask(Address server) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server + "/v1/status"))
                    .timeout(PATIENCE)
                    .build();
            return http.sendAsync(request, BodyHandlers.ofString())
                    .handle((response, gone) -> response == null ? null : parse(response.body()));
        }
    }

    /** Parses a status response. Returns null for anything else, such as an error. */
    public static @Nullable NodeStatus parse(String json) {
        try {
            Object value = JsonParser.parseOne("status", json);
            if (value instanceof Map<?, ?> map && map.get("role") instanceof String role) {
                return new NodeStatus(
                        System.nanoTime(),
                        (int) number(map, "id"),
                        role,
                        number(map, "term"),
                        number(map, "commit"),
                        number(map, "applied"),
                        Boolean.TRUE.equals(map.get("diskFull")),
                        Boolean.TRUE.equals(map.get("diskHung")),
                        log(map));
            }
            return null;
        } catch (EdnException e) {
            return null;
        }
    }

    /** Nodes of earlier releases do not describe their logs, and yield an empty one. */
    private static Replication.Log log(Map<?, ?> status) {
        Map<?, ?> log = status.get("log") instanceof Map<?, ?> map ? map : Map.of();
        List<?> terms = log.get("terms") instanceof List<?> list ? list : List.of();
        return new Replication.Log(
                number(status, "commit"),
                number(log, "last"),
                number(log, "snapshot"),
                terms.stream().map(Long.class::cast).toList());
    }

    private static long number(Map<?, ?> map, String name) {
        return map.get(name) instanceof Long number ? number : 0;
    }
}
