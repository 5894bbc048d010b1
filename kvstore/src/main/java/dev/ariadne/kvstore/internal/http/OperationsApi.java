package dev.ariadne.kvstore.internal.http;

import dev.ariadne.kvstore.internal.metrics.NodeMetrics;
import dev.ariadne.kvstore.internal.metrics.NodeSample;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.wiring.DigestCheck;
import dev.ariadne.raft.wiring.NodeLog;
import dev.ariadne.raft.wiring.RaftSample;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves the routes for monitoring and orchestration.
 *
 * <pre>
 * GET /health    200 if the node responds, has not failed, and its disk is not hung; otherwise 503
 * GET /ready     200 if the node is healthy, has free disk space, knows a leader, can forward requests to it,
 *                and has applied the entries that the leader had recently committed; otherwise 503
 * GET /metrics   Prometheus metrics
 * </pre>
 */
final class OperationsApi {
    static final String HEALTH = "/health";
    static final String READY = "/ready";
    static final String METRICS = "/metrics";

    /** The maximum number of committed but unapplied entries on a ready node. */
    private static final long BEHIND_MAX = 1_000;

    private final HttpApi.Backend backend;
    private final NodeMetrics metrics;

    OperationsApi(HttpApi.Backend backend, NodeMetrics metrics) {
        this.backend = backend;
        this.metrics = metrics;
    }

    static boolean has(String path) {
        return path.equals(HEALTH) || path.equals(READY) || path.equals(METRICS);
    }

    /** Returns whether a request only queries the node's health or readiness, which any client may do. */
    static boolean isProbe(String method, String path) {
        return (method.equals("GET") || method.equals("HEAD")) && (path.equals(HEALTH) || path.equals(READY));
    }

    CompletableFuture<ApiResponse> answer(String method, String path) {
        if (!method.equals("GET")) {
            String reserved =
                    path + " is reserved; to access the key with this name, use /v1/kv/%2F" + path.substring(1);
            return ApiResponse.line(405, reserved).with("Allow", "GET, HEAD").atOnce();
        }
        CompletableFuture<Optional<NodeSample>> sampled = backend.sample();
        return switch (path) {
            case HEALTH -> sampled.thenApply(sample -> health(sample.map(NodeSample::raft)));
            case READY -> sampled.thenCompose(sample -> ready(sample.map(NodeSample::raft)));
            // Render the metrics on another thread, so that the node loop is not delayed.
            default ->
                sampled.thenApplyAsync(
                        sample -> ApiResponse.text(NodeMetrics.CONTENT_TYPE, metrics.text(sample.orElse(null))));
        };
    }

    private static ApiResponse health(Optional<RaftSample> sample) {
        if (sample.isEmpty()) {
            return ApiResponse.unavailable("this node is not responding");
        }
        String failure = sample.get().failure();
        if (failure == null && sample.get().diskHung()) {
            return ApiResponse.unavailable(
                    "this node's disk is hung: an operation has exceeded --disk-timeout-millis; check the device");
        }
        return failure == null ? ApiResponse.line(200, "ok") : ApiResponse.unavailable(failure);
    }

    private CompletableFuture<ApiResponse> ready(Optional<RaftSample> sample) {
        if (sample.isEmpty() || sample.get().failure() != null || sample.get().diskHung()) {
            return health(sample).atOnce();
        }
        NodeId leader = sample.get().status().leader();
        if (sample.get().diskFull()) {
            return ApiResponse.unavailable("this node's disk is full; free some space")
                    .atOnce();
        } else if (leader == null) {
            return ApiResponse.unavailable("this node has no leader").atOnce();
        } else if (sample.get().commitStalled()) {
            return ApiResponse.unavailable(NodeLog.COMMIT_STALLED).atOnce();
        } else if (sample.get().behind() > BEHIND_MAX) {
            return ApiResponse.unavailable(
                            "this node still has to apply " + sample.get().behind() + " entries")
                    .atOnce();
        } else if (!sample.get().caughtUp()) {
            return ApiResponse.unavailable(
                            "this node has not caught up with the leader; wait before you stop another node")
                    .atOnce();
        } else if (sample.get().data().digestCheck() != DigestCheck.PASSED) {
            return ApiResponse.unavailable(sample.get().data().digestCheck().description())
                    .atOnce();
        }
        return backend.distrust(leader)
                .thenApply(trouble -> trouble.map(ApiResponse::unavailable).orElse(ApiResponse.line(200, "ready")));
    }
}
