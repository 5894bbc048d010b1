package dev.ariadne.kvstore.internal.http;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.gson.JsonObject;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.internal.http.AccessControl.AccessLevel;
import dev.ariadne.kvstore.internal.metrics.NodeMetrics;
import dev.ariadne.kvstore.internal.metrics.NodeSample;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/**
 * Routes HTTP requests. {@link V1Api} serves the paths under {@code /v1/}, and {@link OperationsApi} the monitoring
 * paths. All other paths form the API of etcd's raftexample. There, the key is the request target exactly as sent,
 * including its leading slash, query and percent signs:
 *
 * <pre>
 * PUT    /key   sets the value to the body; 204 once the write is committed
 * GET    /key   200 with the value, or 404
 * POST   /4     adds node 4, with the body as its address; 204 once the change is applied
 * DELETE /4     removes node 4; 204 once the change is applied, or 404
 * </pre>
 *
 * <p>An error is a JSON object under {@code /v1/} and one line of text elsewhere. Status 400 means a malformed request,
 * 409 a conflict with the cluster's state, 503 that the request definitely had no effect, 504 that its outcome is
 * unknown, and 507 that the store is full.
 */
public final class HttpApi {
    private static final Pattern NODE_ID = Pattern.compile("/(0[xX][0-9a-fA-F]+|[0-9]+)");

    /** The node behind the API. No method blocks, and no returned future completes exceptionally. */
    public interface Backend {
        /** Executes an operation at most once, forwarding it to the leader if necessary. */
        CompletableFuture<Outcome> execute(Operation operation);

        /** Like {@link #execute(Operation)}, for a request that has only the given time left. */
        default CompletableFuture<Outcome> execute(Operation operation, long nanosMax) {
            return execute(operation);
        }

        /** Executes a read or a watch on this node, without forwarding it. */
        CompletableFuture<Outcome> readHere(Read read);

        /** Submits a request to this node, without forwarding it. */
        CompletableFuture<KvReply> call(KvRequest request);

        /** Submits a request to this node, which forwards it to the leader if the options permit that. */
        default CompletableFuture<KvReply> call(KvRequest request, RpcOptions options) {
            return call(request);
        }

        /**
         * Like {@link #call(KvRequest)}, but ends a watch early if the client disconnects.
         *
         * @param gone completes when the client disconnects
         */
        default CompletableFuture<KvReply> call(KvRequest request, CompletableFuture<Void> gone) {
            return call(request);
        }

        /** Like {@link #readHere(Read)}, but ends a watch early if the client disconnects. */
        default CompletableFuture<Outcome> readHere(Read read, CompletableFuture<Void> gone) {
            return readHere(read);
        }

        /** Raises the cluster's format if all members permit it, and returns whether the cluster has the current format. */
        CompletableFuture<Boolean> raiseFormat();

        /** Returns the node's state for metrics and health checks, or empty if the node does not respond. */
        CompletableFuture<Optional<NodeSample>> sample();

        /** Returns a one-line reason if this node cannot forward requests to the leader, and empty otherwise. */
        CompletableFuture<Optional<String>> distrust(NodeId leader);

        /** Returns the node's Raft status, or empty if the node does not respond. */
        CompletableFuture<Optional<JsonObject>> status();

        /** Returns a snapshot of the applied state, or empty if the node does not respond or is serving too many downloads. */
        CompletableFuture<Optional<Download>> snapshot();

        /** Returns the node's view of the membership, or empty if the node has none or does not respond. */
        CompletableFuture<Optional<Membership>> membership();
    }

    /** A snapshot in the format that {@code Backup} reads. */
    public record Download(long revision, HttpParts parts) {}

    private final Backend backend;
    private final NodeMetrics metrics;
    private final OperationsApi operations;
    private final V1Api v1;
    private final MembersApi members;

    HttpApi(Backend backend) {
        this(backend, new NodeMetrics());
    }

    public HttpApi(Backend backend, NodeMetrics metrics) {
        this.backend = backend;
        this.metrics = metrics;
        this.operations = new OperationsApi(backend, metrics);
        this.members = new MembersApi(backend);
        this.v1 = new V1Api(backend, members);
    }

    /** Handles a request from a client that never disconnects. */
    CompletableFuture<ApiResponse> answer(String method, String target, Bytes body, AccessLevel right) {
        return answer(method, target, TagConditions.NONE, RpcOptions.DEFAULT, body, right, new CompletableFuture<>());
    }

    /**
     * Handles a request without blocking.
     *
     * @param target the path and query as the client sent them
     * @param right the client's access level, which the caller has already checked against the method and target
     * @param gone completes when the client disconnects
     */
    CompletableFuture<ApiResponse> answer(
            String method,
            String target,
            TagConditions conditions,
            RpcOptions options,
            Bytes body,
            AccessLevel right,
            CompletableFuture<Void> gone) {
        String path = target.indexOf('?') < 0 ? target : target.substring(0, target.indexOf('?'));
        long start = System.nanoTime();
        CompletableFuture<ApiResponse> answer;
        try {
            answer = dispatch(method, path, target, conditions, options, body, right, gone);
            if (method.equals("GET") && !conditions.isEmpty()) {
                answer = answer.thenApply(conditions::applyTo);
            }
        } catch (IllegalArgumentException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.handle((given, error) -> {
            ApiResponse told = inFormOf(target, error == null ? given : malformed(error));
            metrics.answered(kind(method, path), told.status(), System.nanoTime() - start);
            return told;
        });
    }

    /** Returns the request's {@code kind} label for metrics. */
    private static String kind(String method, String path) {
        boolean isV1 = path.startsWith(V1Api.V1);
        if (OperationsApi.has(path)) {
            return "operations";
        } else if (isV1 && !path.startsWith(V1Api.KV)) {
            return V1Api.kind(path);
        } else if (isV1 && path.equals(V1Api.KV)) {
            return "range";
        }
        return switch (method) {
            case "GET" -> "get";
            case "PUT" -> "put";
            case "DELETE" -> isV1 ? "delete" : "members";
            default -> "members";
        };
    }

    private CompletableFuture<ApiResponse> dispatch(
            String method,
            String path,
            String target,
            TagConditions conditions,
            RpcOptions options,
            Bytes body,
            AccessLevel right,
            CompletableFuture<Void> gone) {
        boolean isV1 = path.startsWith(V1Api.V1);
        boolean isForKey = isV1 ? path.startsWith(V1Api.KV + "/") : method.equals("PUT");
        checkArgument(
                conditions.isEmpty() || isForKey || method.equals("GET") || path.startsWith(V1Api.MEMBERS + "/"),
                TagConditions.NOT_APPLICABLE);
        if (isForKey && method.equals("PUT") && body.length() > KvOperation.VALUE_BYTES_MAX) {
            return ApiResponse.line(
                            413, "a value of " + body.length() + " bytes exceeds " + KvOperation.VALUE_BYTES_MAX)
                    .atOnce();
        } else if (isV1) {
            return v1.answer(method, path, target.substring(path.length()), conditions, options, body, right, gone);
        } else if (OperationsApi.has(path)) {
            return operations.answer(method, path);
        } else {
            return answerPlain(method, target, conditions, body);
        }
    }

    /** Converts an {@code IllegalArgumentException} to a 400 response. Any other exception is a bug and is rethrown. */
    private static ApiResponse malformed(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof IllegalArgumentException) {
            return ApiResponse.line(400, String.valueOf(cause.getMessage()));
        }
        throw new CompletionException(cause);
    }

    /** Converts a plain-text error to JSON if the target is under {@code /v1/}. */
    static ApiResponse inFormOf(String target, ApiResponse answer) {
        return target.startsWith(V1Api.V1) ? answer.lineInJson() : answer;
    }

    private CompletableFuture<ApiResponse> answerPlain(
            String method, String target, TagConditions conditions, Bytes body) {
        Bytes key = Bytes.utf8(target);
        boolean isNode = (method.equals("POST") || method.equals("DELETE"))
                && NODE_ID.matcher(target).matches();
        return switch (method) {
            case "GET" -> OutcomeResponses.execute(backend, new Get(key));
            case "PUT" -> ConditionalUpdates.execute(backend, conditions, new Put(key, body));
            case "POST" ->
                isNode
                        ? members.addOrMove(MembersApi.id(target.substring(1)), body, true, conditions)
                        : ApiResponse.line(400, "POST adds a node, as in POST /4, but " + target + " is not a node ID")
                                .atOnce();
            case "DELETE" ->
                isNode
                        ? members.remove(MembersApi.id(target.substring(1)), conditions)
                        : ApiResponse.line(
                                        400,
                                        "DELETE removes a node, as in DELETE /4; to delete a key, use DELETE"
                                                + " /v1/kv/KEY and encode its slashes as %2F")
                                .atOnce();
            default -> ApiResponse.notAllowed("PUT, GET, POST, DELETE").atOnce();
        };
    }
}
