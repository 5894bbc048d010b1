package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;

/** Lets a Java client start more puts at once than the cluster has sessions. All puts must succeed, and an idle client must keep its session. */
final class ClientBurst implements Situation {
    private final int puts;

    ClientBurst(Parameters parameters) {
        puts = parameters.number("puts", ClientSession.AMPLE_SESSIONS + 20, ClientSession.AMPLE_SESSIONS + 200);
    }

    @Override
    public void perform(Deployment cluster) {
        checkArgument(
                cluster.runsStore
                        && cluster.settings.clients().mix() == ClientSettings.Mix.JAVA
                        && cluster.settings.sessions() >= ClientSession.AMPLE_SESSIONS,
                "client-burst needs the scenario production, 'knob requests java', and at least %s sessions",
                ClientSession.AMPLE_SESSIONS);
        ServiceLevel.whenHealthy(cluster);
        Identifiers.Session idle = cluster.identifiers.open();
        boolean[] hasEnded = {false};
        cluster.load.sendWithJava(new RequestKind.SelfChecking(
                "java-flood", turn -> cluster.load.java().flood(turn, puts, () -> hasEnded[0] = true)));
        cluster.await(() -> hasEnded[0], () -> "a burst of " + puts + " puts does not end");
        Response write = cluster.request(
                "PUT",
                "/v1/kv/" + idle.next("idle", Duration.ZERO),
                Bytes.utf8("value"),
                response -> !response.isFailure());
        cluster.check(
                "ClientIsolation",
                write.status() == 204,
                () -> "after another client's burst of " + puts + " puts, an idle client got " + write);
    }
}
