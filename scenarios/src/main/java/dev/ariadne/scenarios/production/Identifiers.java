package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The oracle for revisions, session IDs and request IDs. Its clients outlive their clusters, and keep using what they remember. An old client may
 * be rejected, but neither it nor a new client may get a wrong result.
 */
final class Identifiers {
    /** The key whose revision serves as a fencing token. */
    private static final String LOCK = "lock";

    private static final Bytes VALUE = Bytes.utf8("written");

    private final Deployment cluster;
    private final Set<Long> revisions = new TreeSet<>();
    private final Set<String> sessions = new TreeSet<>();
    private final List<Session> clients = new ArrayList<>();
    private final List<Long> tokens = new ArrayList<>();

    /** A session of the store, or a client name on {@code Replica}. */
    final class Session {
        private final String name;
        private int sequence;

        private Session(String name) {
            this.name = name;
        }

        /** Returns a key with the parameters that identify this client's next write. */
        String next(String key, Duration clockError) {
            sequence++;
            return cluster.runsStore
                    ? key + "?session=" + name + "&sequence=" + sequence
                    : key + "?" + ReplicaRoutes.REQUEST_ID
                            + new RequestId(name, sequence, cluster.load.wallClockMillis() + clockError.toMillis());
        }
    }

    Identifiers(Deployment cluster) {
        this.cluster = cluster;
    }

    void revisionIssued(long revision) {
        require(revisions.add(revision), () -> "two writes got the revision " + revision);
    }

    Session open() {
        String name = cluster.runsStore
                ? String.valueOf(
                        cluster.request("POST", "/v1/sessions", Bytes.EMPTY, opened -> opened.status() / 100 == 2)
                                .json()
                                .get("session"))
                : "client-" + sessions.size();
        require(sessions.add(name), () -> "two clients got the session ID " + name);
        return new Session(name);
    }

    /** Requires that a new client with a correct clock can write, and that its retry has the same result. */
    void useNewClient() {
        Session client = open();
        clients.add(client);
        String key = "of-" + client.name;
        String target = client.next(key, Duration.ZERO);
        Response first = writeOrExpire(target);
        cluster.check(
                "ClientIsolation", first.status() == 204, () -> "the first request of a correct client got " + first);
        revisionIssued(first.revision());
        Response retry = writeOrExpire(target);
        cluster.check(
                "ClientIsolation", retry.status() == 204, () -> "the immediate retry of a correct client got " + retry);
        checkApplied(key, first);
        checkApplied(key, retry);
    }

    /** Requires that the store accepts a condition that only its state machine can evaluate, in the current format. */
    void writeIfPresent() {
        String target = "/v1/kv/" + open().next("conditional", Duration.ZERO);
        cluster.write("conditional", VALUE);
        HttpCall call = new HttpCall("PUT", target, VALUE).withHeader("If-Match", "*");
        cluster.await(
                () -> cluster.send(cluster.leader(), call, Operator.TIMEOUT).status() == 204,
                () -> "the store rejects 'If-Match: *' in a session");
    }

    /** Requires that each node of the store accepts a plain write, for which it uses a session of its own. */
    void writeWithoutSession() {
        for (Server node : cluster.unimpaired()) {
            Response write = cluster.send(node, "PUT", "/v1/kv/plain", VALUE);
            cluster.check("ClientIsolation", write.status() == 204, () -> "a write without a session got " + write);
        }
    }

    private Response writeOrExpire(String target) {
        return cluster.request(
                "PUT",
                "/v1/kv/" + target,
                VALUE,
                response -> response.status() == 204
                        || response.status() == 409
                        || response.toString().contains(ReplicaException.Reason.EXPIRED.name()));
    }

    private void checkApplied(String key, Response write) {
        Response read = cluster.read(key);
        require(
                read.revision() == write.revision(),
                () -> "a write of " + key + " got revision " + write.revision() + ", but the key has revision "
                        + read.revision());
    }

    /** Takes the lock, and returns the new fencing token. */
    long takeLock() {
        long token = cluster.write(LOCK, VALUE).revision();
        revisionIssued(token);
        tokens.add(token);
        return token;
    }

    /**
     * Lets the clients of all earlier clusters return to a restored cluster.
     *
     * @param superseded a token that the new cluster's tokens must exceed
     */
    void checkOldClients(long superseded) {
        List<Long> old = List.copyOf(tokens);
        long token = takeLock();
        require(token > superseded, () -> "the fencing token went back from " + superseded + " to " + token);
        for (Session client : clients) {
            String key = "of-" + client.name + "-" + tokens.size();
            Response write = writeOrExpire(client.next(key, Duration.ZERO));
            if (write.status() == 204) {
                checkApplied(key, write);
            }
        }
        useNewClient();
        if (cluster.runsStore) {
            old.forEach(this::checkOldToken);
        }
    }

    private void checkOldToken(long token) {
        Server node = cluster.any(cluster.members);
        HttpCall call = new HttpCall("PUT", "/v1/kv/" + LOCK, VALUE).withHeader("If-Match", "\"" + token + "\"");
        Response write = cluster.send(node, call, Operator.TIMEOUT);
        require(write.status() != 204, () -> "the ETag " + token + " of an earlier cluster matches a new value");
        Response watch = cluster.get(node, "/v1/watch?wait=1&prefix=" + LOCK + "&after=" + token);
        require(
                watch.status() != 200,
                () -> "a watch after revision " + token + " of an earlier cluster does not show the restore: " + watch);
    }

    private void require(boolean condition, Supplier<String> failure) {
        cluster.check("Identifiers", condition, failure);
    }
}
