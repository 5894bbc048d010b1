package dev.ariadne.scenarios.production;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.production.RequestKind.Recorded;
import dev.ariadne.scenarios.production.RequestKind.SelfChecking;
import dev.ariadne.scenarios.workload.PlannedOperation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** The requests that the readers send to the service on {@code Replica}. {@link ReplicaUses} performs most of them. */
final class ReplicaRequests {
    static final RequestKind SESSION = new Recorded(
            "request-id", List.of(Kind.PUT), (turn, put, then) -> turn.memory.session.update(turn, put, then));

    private ReplicaRequests() {}

    /** @param executes whether the service uses {@code Replica.execute} */
    static List<RequestKind> all(boolean executes) {
        List<RequestKind> all = new ArrayList<>(List.of(StoreRequests.MEMBERS));
        all.addAll(Collections.nCopies(
                4, new Recorded("update", List.of(Kind.PUT, Kind.CAS, Kind.DELETE), Turn::execute)));
        for (ReplicaUses.Read read : ReplicaUses.Read.values()) {
            all.add(new Recorded(
                    "read-" + Parameters.word(read),
                    StoreRequests.GET,
                    (turn, get, then) -> turn.execute(
                            get,
                            HttpCall.get(ReplicaUses.READ + read + "/"
                                    + StoreRequests.key(get).toUtf8()),
                            then)));
        }
        for (ReplicaUses.Check check : ReplicaUses.Check.values()) {
            if (executes || check != ReplicaUses.Check.TYPED_RESULT) {
                all.add(new SelfChecking("replica-" + Parameters.word(check), turn -> send(turn, check)));
            }
        }
        if (executes) {
            all.add(SESSION);
            all.addAll(
                    Collections.nCopies(3, new Recorded("retried-write", List.of(Kind.PUT), ReplicaRequests::retry)));
        }
        return all;
    }

    private static void send(Turn turn, ReplicaUses.Check check) {
        int size = turn.load.hasSpareCapacity() ? turn.draws.nextInt(2, 10) : 2;
        turn.finishWith(
                new HttpCall("POST", ReplicaUses.CHECK + check + "/" + size, Bytes.EMPTY),
                response -> response.status() == 204);
    }

    private static void retry(Turn turn, KvOperation put, Consumer<Outcome> then) {
        RequestId id = new RequestId(turn.load.newName(), 1, turn.load.wallClockMillis());
        new RetriedWrite(turn.cluster.sim, turn.http, turn.load.receivers(), turn.draws, (KvOperation.Put) put, id)
                .start(then);
    }
}
