package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Lets a client's retry share the result of its earlier attempt while the leader is still committing that attempt. A
 * client cannot distinguish a slow commit from a lost request, and each copy in the log would occupy a slow disk for
 * another sync. Thread-safe.
 */
final class PendingCommands {
    private record Pending(KvRequest.Body command, CompletableFuture<KvReply> reply) {}

    private final Map<Long, Pending> byClient = new ConcurrentHashMap<>();

    /** @param request a command of a client that runs one operation at a time */
    CompletableFuture<KvReply> submit(KvRequest request, Supplier<CompletableFuture<KvReply>> proposal) {
        long client = request.id().client();
        Pending earlier = byClient.get(client);
        if (earlier != null && !earlier.reply.isDone() && earlier.command.equals(request.body())) {
            return earlier.reply.thenApply(reply -> withId(request.id(), reply));
        }
        Pending pending = new Pending(request.body(), proposal.get());
        byClient.put(client, pending);
        return pending.reply.whenComplete((reply, error) -> byClient.remove(client, pending));
    }

    private static KvReply withId(RequestId id, KvReply reply) {
        if (reply instanceof KvReply.Done done) {
            return new KvReply.Done(id, done.result());
        }
        return reply instanceof KvReply.Refused refused
                ? new KvReply.Refused(id, refused.reason(), refused.leader())
                : new KvReply.Unknown(id);
    }
}
