package dev.ariadne.kvstore.internal.http;

import com.google.gson.JsonObject;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.host.Security;
import dev.ariadne.kvstore.internal.metrics.NodeSample;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.membership.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A stub backend for HTTP tests. By default, it is too busy for any operation, and has an empty status and no members. */
interface EmptyBackend extends HttpApi.Backend {
    /** The settings of a server without TLS and authentication. */
    ServerSecurity OPEN = Security.NONE.forServerAt(new Address("127.0.0.1", 0));

    @Override
    default CompletableFuture<Outcome> execute(Operation operation) {
        return CompletableFuture.completedFuture(new Outcome.Refused(KvReply.Reason.BUSY));
    }

    @Override
    default CompletableFuture<Outcome> readHere(Read read) {
        return execute(read);
    }

    @Override
    default CompletableFuture<KvReply> call(KvRequest request) {
        return CompletableFuture.completedFuture(new KvReply.Unknown(request.id()));
    }

    @Override
    default CompletableFuture<Boolean> raiseFormat() {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    default CompletableFuture<Optional<NodeSample>> sample() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    default CompletableFuture<Optional<String>> distrust(NodeId leader) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    default CompletableFuture<Optional<JsonObject>> status() {
        return CompletableFuture.completedFuture(Optional.of(new JsonObject()));
    }

    @Override
    default CompletableFuture<Optional<HttpApi.Download>> snapshot() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    default CompletableFuture<Optional<Membership>> membership() {
        return CompletableFuture.completedFuture(Optional.empty());
    }
}
