package dev.ariadne.kvstore.internal.http;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Serves a {@link Batch} of requests and returns the replies in the same order. A batch is not a transaction: each
 * request has its own outcome.
 */
final class BatchApi {
    /**
     * Once the response has reached this size, the remaining replies become {@code Unknown}, and the client retries
     * those requests.
     */
    private static final int ANSWER_BYTES_MAX = 4 << 20;

    private final HttpApi.Backend backend;

    BatchApi(HttpApi.Backend backend) {
        this.backend = backend;
    }

    /** @throws IllegalArgumentException if any request in the batch is invalid. No request is executed in that case. */
    CompletableFuture<ApiResponse> answer(String query, RpcOptions options, Bytes body) {
        Query.none(query);
        List<CompletableFuture<KvReply>> replies = requests(body).stream()
                .map(request -> backend.call(request, options))
                .toList();
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> ApiResponse.bytes(encode(replies)));
    }

    private static List<KvRequest> requests(Bytes body) {
        List<KvRequest> requests = new ArrayList<>();
        try {
            for (Bytes form : Batch.split(body)) {
                KvRequest request = KvCodec.decodeRequest(form);
                checkArgument(
                        Batch.takes(request.body()),
                        "request %s of the batch is not an update or a get; send it to %s",
                        requests.size() + 1,
                        V1Api.RPC);
                requests.add(request);
            }
        } catch (CodecException e) {
            throw new IllegalArgumentException("the body is not a valid batch of requests: " + e.getMessage(), e);
        }
        return requests;
    }

    private static Bytes encode(List<CompletableFuture<KvReply>> replies) {
        List<Bytes> forms = new ArrayList<>(replies.size());
        int bytes = 0;
        for (CompletableFuture<KvReply> done : replies) {
            KvReply reply = done.join();
            Bytes form = KvCodec.encode(bytes < ANSWER_BYTES_MAX ? reply : new KvReply.Unknown(reply.id()));
            bytes += form.length();
            forms.add(form);
        }
        return Batch.join(forms);
    }
}
