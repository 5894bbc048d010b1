package chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.host.Host;

/** One message. The meanings of its number and its text depend on its kind. */
public record Msg(Kind kind, long epoch, long number, String text) {
    public enum Kind {
        PING,
        CONFIG,
        OPEN,
        SESSION,
        SWAP,
        GET,
        RESULT,
        ENTRY,
        ACK,
        NEED,
        PIECE
    }

    void send(Host host, int to) {
        host.send(to, toString().getBytes(UTF_8), kind.name());
    }

    public static Msg of(byte[] bytes) {
        String[] parts = new String(bytes, UTF_8).split(" ", 4);
        return new Msg(Kind.valueOf(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]), parts[3]);
    }

    @Override
    public String toString() {
        return kind + " " + epoch + " " + number + " " + text;
    }
}
