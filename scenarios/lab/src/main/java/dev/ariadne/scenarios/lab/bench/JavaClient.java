package dev.ariadne.scenarios.lab.bench;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.kvstore.client.Outcome.Done;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.BatchingCalls;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Performs puts and gets through our Java client, as {@link Jetcd} does for etcd. All calls share one client. */
final class JavaClient {
    private JavaClient() {}

    static BenchClients.Operation calls(List<KvOperation> operations) {
        return (leader, clients) -> {
            NodeId only = NodeId.of(1);
            AsyncKvClient client = new AsyncKvClient(
                    BlockingKvClient.patient(List.of(only)), new BatchingCalls(HttpCalls.to(Map.of(only, leader))));
            List<Callable<CompletableFuture<?>>> calls = new ArrayList<>();
            for (KvOperation operation : operations) {
                calls.add(() -> client.execute(operation)
                        .thenAccept(outcome -> checkState(outcome instanceof Done, "%s", outcome)));
            }
            return new LibraryClients(clients, calls, client);
        };
    }
}
