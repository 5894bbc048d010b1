package dev.ariadne.kvstore.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Administration.TransferLeadership;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Stale;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.internal.http.AccessControl.AccessLevel;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Sends batches to a fake node that returns a maximum-size value for every key. */
class BatchApiTest implements EmptyBackend {
    private static final Get GET = new Get(Bytes.utf8("key"));
    private static final Result VALUE = new Result.Value(Bytes.wrap(new byte[KvOperation.VALUE_BYTES_MAX]), 1);

    private final List<KvRequest> asked = new ArrayList<>();

    @Test
    void replies_are_in_order_and_become_unknown_beyond_the_response_size_limit() throws CodecException {
        List<Bytes> forms = Batch.split(post(batch(Collections.nCopies(6, GET))).body());
        assertThat(forms).hasSize(6);
        for (int i = 0; i < forms.size(); i++) {
            KvReply reply = KvCodec.decodeReply(forms.get(i));
            assertThat(reply.id()).isEqualTo(new RequestId(1, i + 1));
            assertThat(reply.getClass()).isEqualTo(i < 4 ? KvReply.Done.class : KvReply.Unknown.class);
        }
    }

    @Test
    void batch_with_an_administrative_request_a_watch_or_a_range_is_rejected() {
        String line = "request 2 of the batch is not an update or a get; send it to /v1/rpc";
        refuses(batch(List.of(GET, new TransferLeadership(NodeId.of(2)))), line);
        refuses(batch(List.of(GET, new Watch(Bytes.EMPTY, 0, 1, 1))), line);
        refuses(batch(List.of(GET, new Stale(new KvOperation.Range(Bytes.EMPTY, null, 1)))), line);
    }

    @Test
    void batch_with_too_many_requests_is_rejected() {
        refuses(batch(Collections.nCopies(257, GET)), "the batch has 257 parts, but the limit is 256");
    }

    @Test
    void truncated_or_corrupt_batch_is_rejected_as_a_whole() {
        byte[] whole = batch(List.of(GET, GET)).toByteArray();
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= (byte) 0x82;
            refuses(Bytes.wrap(damaged), "the body is not a valid batch");
            refuses(Bytes.wrap(Arrays.copyOf(whole, at)), "the body is not a valid batch");
        }
    }

    private void refuses(Bytes batch, String line) {
        ApiResponse answer = post(batch);
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.body().toUtf8()).contains(line);
        assertThat(asked).isEmpty();
    }

    private ApiResponse post(Bytes batch) {
        return new HttpApi(this)
                .answer("POST", "/v1/batch", batch, AccessLevel.USE)
                .join();
    }

    private static Bytes batch(List<KvRequest.Body> bodies) {
        List<Bytes> forms = new ArrayList<>();
        bodies.forEach(body -> forms.add(KvCodec.encode(new KvRequest(new RequestId(1, forms.size() + 1L), body))));
        return Batch.join(forms);
    }

    @Override
    public CompletableFuture<Outcome> execute(Operation operation) {
        throw new AssertionError("a batch must not be forwarded");
    }

    @Override
    public CompletableFuture<KvReply> call(KvRequest request) {
        asked.add(request);
        return CompletableFuture.completedFuture(new KvReply.Done(request.id(), VALUE));
    }
}
