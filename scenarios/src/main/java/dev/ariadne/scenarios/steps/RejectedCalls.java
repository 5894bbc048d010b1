package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.scenarios.oracle.Oracles;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Checks that no server executes a command whose RPC has ended as rejected or unsent. The history rarely shows such a
 * mistake, because the caller usually retries in the same session and learns the result.
 */
final class RejectedCalls {
    private final Oracles oracles;
    private final Set<RequestId> rejected = new LinkedHashSet<>();
    private final Set<RequestId> executed = new LinkedHashSet<>();

    RejectedCalls(Oracles oracles) {
        this.oracles = oracles;
    }

    void callEnded(KvReply reply) {
        if (reply instanceof KvReply.Refused) {
            rejected.add(reply.id());
            check(reply.id());
        }
    }

    void serverReplied(KvRequest request, KvReply reply) {
        if (reply instanceof KvReply.Done && request.body() instanceof Command) {
            executed.add(request.id());
            check(request.id());
        }
    }

    private void check(RequestId id) {
        if (rejected.contains(id) && executed.contains(id)) {
            oracles.report("Acknowledged", 0, "request " + id + " took effect, but its RPC ended as rejected");
        }
    }
}
