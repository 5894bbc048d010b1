package chain;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs one request at a time, and resends it until it gets a result or has made ten attempts. */
public final class Client implements Booted {
    /** The limit for a key and its value together. A character takes up to three bytes, and a message also has a header. */
    public static final int CHARS_MAX = (Host.MESSAGE_BYTES_MAX - 1024) / 3;

    private final Host host;
    private final long nonce; // identifies the master's response to this boot
    private Config config = Config.NONE;

    /**
     * The base of this boot's request numbers, or 0 until the master has assigned it. The head applies a write only if its number is greater than
     * the client's previous one. {@code host.incarnation()} cannot guarantee that, because it restarts at 1 in an empty directory.
     */
    private long session;

    private long request;
    private CompletableFuture<String> result = new CompletableFuture<>();

    public Client(Host host) {
        this.host = host;
        nonce = host.draws("nonce").nextLong();
    }

    /** Writes the value, or only reads if it is null. The result is the previous value, or "-" if there was none. */
    public CompletableFuture<String> swap(String key, String value) {
        String both = value == null ? key : key + value;
        if (both.length() > CHARS_MAX || Stream.of(" ", "=", "/").anyMatch(both::contains)) {
            throw new IllegalArgumentException(
                    "A key and its value must have at most " + CHARS_MAX + " characters, and no space, '=' or '/'.");
        }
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
        long ticks = 1;
        if (session == 0) {
            new Msg(Msg.Kind.OPEN, 0, nonce, "").send(host, Master.ID);
        } else if (!config.members().isEmpty() && value == null) {
            new Msg(Msg.Kind.GET, config.epoch(), session + number, key).send(host, config.tail());
        } else if (!config.members().isEmpty()) {
            new Msg(Msg.Kind.SWAP, config.epoch(), session + number, key + " " + value).send(host, config.head());
            ticks += value.length() / 250_000; // frequent copies of a large value would clog the link
        }
        host.after(ticks * 100_000_000, () -> attempt(number, key, value, left - 1));
    }

    @Override
    public void receive(int from, byte[] bytes) {
        Msg m = Msg.of(bytes);
        if (m.kind() == Msg.Kind.CONFIG && m.epoch() > config.epoch()) {
            config = Config.of(m.epoch(), m.text());
        } else if (m.kind() == Msg.Kind.SESSION && m.number() == nonce && session == 0) {
            session = Long.parseLong(m.text()) << 32;
        } else if (m.kind() == Msg.Kind.RESULT && m.number() == session + request && session != 0) {
            result.complete(m.text());
        }
    }
}
