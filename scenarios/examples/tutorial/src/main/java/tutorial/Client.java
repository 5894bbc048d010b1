package tutorial;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Reads and writes a register on three replicas, one operation at a time (Attiya, Bar-Noy and Dolev, 1995). */
final class Client implements Booted {
    static final List<Integer> REPLICAS = List.of(1, 2, 3);

    private final Host host;
    private final TreeMap<Integer, Message> responses = new TreeMap<>();
    private CompletableFuture<Message> majority = new CompletableFuture<>();
    private long request;

    Client(Host host) {
        this.host = host;
        // A late response to an earlier boot must not match a request, even if that boot had another directory.
        request = host.draws("request").nextLong() << 32;
    }

    CompletableFuture<Long> write(long value) {
        return query().thenCompose(newest -> store(newest.version() + 1, value));
    }

    CompletableFuture<Long> read() {
        return query().thenApply(newest -> newest.value());
    }

    /** Finds the newest value of a majority. No replica stores version 0. */
    private CompletableFuture<Message> query() {
        return exchange(0, 0);
    }

    /** Stores a value on a majority, and returns it. */
    private CompletableFuture<Long> store(long version, long value) {
        return exchange(version, value).thenApply(newest -> value);
    }

    private CompletableFuture<Message> exchange(long version, long value) {
        responses.clear();
        majority = new CompletableFuture<>();
        send(new Message(++request, version, value), majority);
        return majority;
    }

    private void send(Message message, CompletableFuture<Message> result) {
        if (!result.isDone()) {
            REPLICAS.forEach(
                    replica -> host.send(replica, message.bytes(), message.version() == 0 ? "query" : "store"));
            host.after(50_000_000, () -> send(message, result));
        }
    }

    @Override
    public void receive(int from, byte[] bytes) {
        Message response = Message.of(bytes);
        if (response.request() == request) { // ignores responses to earlier requests
            responses.put(from, response);
            if (responses.size() > REPLICAS.size() / 2) {
                majority.complete(Collections.max(responses.values(), Message.OLDEST_FIRST));
            }
        }
    }
}
