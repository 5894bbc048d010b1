package dev.ariadne.scenarios.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs replicas on real threads, files and sockets. */
@Tag("live")
class RealReplicasTest {
    private final List<Replica<Tally, Integer>> nodes = new ArrayList<>();

    @Test
    void three_nodes_and_a_learner_see_a_command(@TempDir Path directory) throws Exception {
        List<String> addresses = freeAddresses(4);
        try (Closer open = Closer.create()) {
            for (int id = 1; id <= 3; id++) {
                nodes.add(open.register(
                        Replica.start(new Tally(), directory.resolve("n" + id), id, addresses.subList(0, 3))));
            }
            int count = retry(nodes, node -> node.submit(Tally.ONE));
            retry(nodes, node -> node.addLearner(4, addresses.get(3)));
            nodes.add(open.register(Replica.builder(new Tally(), directory.resolve("n4"), 4, addresses)
                    .join()
                    .start()));
            for (Replica<Tally, Integer> node : nodes) {
                int read = retry(List.of(node), only -> only.read(Tally::count));
                assertThat(read).isPositive().isEqualTo(count);
            }
        }
    }

    /** Tries the nodes in turn, and returns the first result. */
    private static <N, T> T retry(List<N> nodes, Function<N, CompletableFuture<T>> request)
            throws InterruptedException {
        for (int i = 0; ; i++) {
            try {
                return request.apply(nodes.get(i % nodes.size())).get();
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(ReplicaException.class);
            }
        }
    }

    private static List<String> freeAddresses(int count) throws IOException {
        List<String> addresses = new ArrayList<>();
        try (Closer open = Closer.create()) {
            while (addresses.size() < count) {
                ServerSocket socket = open.register(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
                addresses.add("127.0.0.1:" + socket.getLocalPort());
            }
        }
        return addresses;
    }
}
