package chain;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Runs one request at a time, and resends it until it gets a result or one second has passed. */
public final class Client implements Booted {
    private final Host host;
    private Config config = Config.NONE;
    private long request;
    private CompletableFuture<String> result = new CompletableFuture<>();

    public Client(Host host) {
        this.host = host;
        request = (host.incarnation() - 1L) << 32; // the head rejects numbers that it has seen
    }

    /** Writes the value, or only reads if it is null. The result is the previous value, or "-" if there was none. */
    public CompletableFuture<String> swap(String key, String value) {
        result = new CompletableFuture<>();
        attempt(++request, key, value, 10);
        return result;
    }

    private void attempt(long number, String key, String value, int left) {
        if (number != request || result.isDone()) {
            return;
        }
        if (left == 0) {
            result.completeExceptionally(new TimeoutException());
            return;
        }
        if (left < 10 || config.members().isEmpty()) {
            new Msg(Msg.Kind.PING, 0, 0, "").send(host, Master.ID);
        }
        if (!config.members().isEmpty() && value == null) {
            new Msg(Msg.Kind.GET, config.epoch(), number, key).send(host, config.tail());
        } else if (!config.members().isEmpty()) {
            new Msg(Msg.Kind.SWAP, config.epoch(), number, key + " " + value).send(host, config.head());
        }
        host.after(100_000_000, () -> attempt(number, key, value, left - 1));
    }

    @Override
    public void receive(int from, byte[] bytes) {
        Msg m = Msg.of(bytes);
        if (m.kind() == Msg.Kind.CONFIG && m.epoch() > config.epoch()) {
            config = Config.of(m.epoch(), m.text());
        } else if (m.kind() == Msg.Kind.RESULT && m.number() == request) {
            result.complete(m.text());
        }
    }
}
