import com.sun.net.httpserver.HttpServer;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicatedState;
import dev.ariadne.raft.replica.RequestId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A replica that counts its commands, and imitates the store's routes for the script 'upgrade'. Each path is the name
 * of a client, so a repeated PUT must not count. The arguments are the ID, the HTTP port, the directory and the members.
 */
public final class UpgradedReplica implements ReplicatedState<Integer> {
    private int count;

    @Override
    public Integer apply(Bytes command) {
        return ++count;
    }

    @Override
    public Iterable<Bytes> snapshot() {
        return List.of(Bytes.utf8(Integer.toString(count)));
    }

    @Override
    public void restore(Iterator<Bytes> pieces) {
        count = Integer.parseInt(pieces.next().toUtf8());
    }

    public static void main(String[] args) throws IOException {
        int id = Integer.parseInt(args[0]);
        var node = Replica.builder(new UpgradedReplica(), Path.of(args[2]), id, List.of(args[3].split(",", -1)))
                .snapshotEvery(20)
                .maxSessions(100) // two batches overflow the table
                .closeOnExit()
                .start();
        var http = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[1])), 0);
        http.createContext("/", call -> {
            String path = call.getRequestURI().getPath();
            CompletableFuture<?> result = switch (call.getRequestMethod()) {
                case "PUT" -> node.execute(RequestId.of(path, 1), Bytes.utf8("+"));
                case "POST" ->
                    node.leader().orElse(id) == id
                            ? node.transferLeadership(Integer.parseInt(path.split("/", -1)[3]))
                            : CompletableFuture.completedFuture("not the leader");
                default -> node.read(state -> "\"key\"".repeat(state.count));
            };
            byte[] body = result.handle((value, e) -> (e == null ? value : e) + "\n")
                    .join()
                    .getBytes(StandardCharsets.UTF_8);
            call.sendResponseHeaders(result.isCompletedExceptionally() ? 503 : 200, body.length);
            call.getResponseBody().write(body);
            call.close();
        });
        http.start();
    }
}
