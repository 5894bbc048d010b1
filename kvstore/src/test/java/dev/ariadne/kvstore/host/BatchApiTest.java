package dev.ariadne.kvstore.host;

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
import dev.ariadne.kvstore.host.AccessControl.Right;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Batches before a node that has the longest value under every key. */
class BatchApiTest implements EmptyBackend {
    private static final Get GET = new Get(Bytes.utf8("key"));
    private static final Result VALUE = new Result.Value(Bytes.wrap(new byte[KvOperation.VALUE_BYTES_MAX]), 1);

    private final List<KvRequest> asked = new ArrayList<>();

    @Test
    void replies_come_in_order_and_without_results_once_the_answer_is_long() throws CodecException {
        List<Bytes> forms = Batch.split(post(batch(Collections.nCopies(6, GET))).body());
        assertThat(forms).hasSize(6);
        for (int i = 0; i < forms.size(); i++) {
            KvReply reply = KvCodec.decodeReply(forms.get(i));
            assertThat(reply.id()).isEqualTo(new RequestId(1, i + 1));
            assertThat(reply.getClass()).isEqualTo(i < 4 ? KvReply.Done.class : KvReply.Unknown.class);
        }
    }

    @Test
    void nobody_administers_or_watches_through_a_batch() {
        String line = "request 2 of the batch is not an update or a get; send it to /v1/rpc";
        refuses(batch(List.of(GET, new TransferLeadership(NodeId.of(2)))), line);
        refuses(batch(List.of(GET, new Watch(Bytes.EMPTY, 0, 1, 1))), line);
        refuses(batch(List.of(GET, new Stale(new KvOperation.Range(Bytes.EMPTY, null, 1)))), line);
    }

    @Test
    void too_many_are_refused() {
        refuses(batch(Collections.nCopies(257, GET)), "the batch has 257 parts, but the limit is 256");
    }

    @Test
    void a_batch_that_is_cut_off_or_damaged_anywhere_is_refused_as_a_whole() {
        byte[] whole = batch(List.of(GET, GET)).toByteArray();
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= (byte) 0x82;
            refuses(Bytes.wrap(damaged), "the body is not a valid batch");
            refuses(Bytes.wrap(Arrays.copyOf(whole, at)), "the body is not a valid batch");
        }
    }

    private void refuses(Bytes batch, String line) {
        HttpAnswer answer = post(batch);
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.body().toUtf8()).contains(line);
        assertThat(asked).isEmpty();
    }

    private HttpAnswer post(Bytes batch) {
        return new HttpApi(this).answer("POST", "/v1/batch", batch, Right.USE).join();
    }

    private static Bytes batch(List<KvRequest.Body> bodies) {
        List<Bytes> forms = new ArrayList<>();
        bodies.forEach(body -> forms.add(KvCodec.encode(new KvRequest(new RequestId(1, forms.size() + 1L), body))));
        return Batch.join(forms);
    }

    @Override
    public CompletableFuture<Outcome> execute(Operation operation) {
        throw new AssertionError("a batch is for this node alone");
    }

    @Override
    public CompletableFuture<KvReply> call(KvRequest request) {
        asked.add(request);
        return CompletableFuture.completedFuture(new KvReply.Done(request.id(), VALUE));
    }
}
