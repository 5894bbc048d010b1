package dev.ariadne.sim.stack;

import static com.google.common.base.Verify.verify;

import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Drives one end of a connection: writes its own stream and reads the peer's, in chunks of random size at random times. Each byte is derived
 * from its stream and position, so the reader can verify it.
 */
final class Talk {
    private static final int NAME_BYTES = 4;

    private final Host host;
    private final Streams streams;
    private final Draws draws;
    private final TcpConnection connection;
    private final Streams.Stream own;
    private final boolean isRude;

    /** The peer's stream; null until its name has been read. */
    private Streams.@Nullable Stream other;

    private int name;
    private int read;
    private boolean isInputOver;
    private boolean isPlanned;

    /** @param rude whether this end may abort the connection in mid-stream */
    Talk(Host host, Streams streams, Draws draws, TcpConnection connection, boolean rude) {
        this.host = host;
        this.streams = streams;
        this.draws = draws;
        this.connection = connection;
        isRude = rude && draws.nextInt(10) == 0;
        own = streams.add(
                host, connection, NAME_BYTES + (draws.nextInt(4) == 0 ? draws.nextInt(100_000) : draws.nextInt(2000)));
        connection.noDelay(draws.nextBoolean());
        connection.onChange(this::goOn);
        goOn();
    }

    /** Schedules the next step after a random delay, which is usually short. */
    private void goOn() {
        if (!isPlanned) {
            isPlanned = true;
            long rest = draws.nextInt(4) == 0 ? draws.nextLong(100_000_000) : draws.nextLong(1_000_000);
            host.after(rest, this::act);
        }
    }

    private void act() {
        isPlanned = false;
        if (connection.isFailed()) {
            return;
        }
        try {
            if (isRude && draws.nextInt(10) == 0) {
                streams.breakOff(own);
                connection.abort();
            } else if (connection.finishConnect()) {
                boolean hasWritten = write();
                boolean hasRead = read();
                if (hasWritten || hasRead) {
                    goOn();
                }
            }
        } catch (IOException e) {
            streams.failed(own, e);
        }
    }

    /** Writes a chunk. Returns whether it made progress, in which case the caller continues without waiting for a callback. */
    private boolean write() throws IOException {
        if (own.isEnded) {
            return false;
        }
        byte[] some =
                new byte[Math.min(own.length - own.written, 1 + draws.nextInt(draws.nextBoolean() ? 100 : 5_000))];
        for (int i = 0; i < some.length; i++) {
            some[i] = byteAt(own.name, own.written + i);
        }
        int taken = connection.write(some, 0, some.length);
        own.written += taken;
        if (own.written == own.length) {
            own.isEnded = true;
            connection.shutdownOutput();
            closeIfOver();
        }
        return taken > 0;
    }

    private boolean read() throws IOException {
        byte[] some = new byte[1 + draws.nextInt(draws.nextBoolean() ? 100 : 1 + connection.available())];
        int count = isInputOver ? 0 : connection.read(some, 0, some.length);
        for (int i = 0; i < count; i++, read++) {
            if (read < NAME_BYTES) {
                name |= (some[i] & 0xff) << (8 * read);
                other = read == NAME_BYTES - 1 ? streams.get(name) : null;
            } else {
                verify(some[i] == byteAt(name, read), "byte %s of stream %s is another", read, name);
            }
        }
        Streams.Stream from = other;
        verify(from == null || read <= from.written, "more was read than written");
        if (count < 0) {
            verify(from != null && from.isEnded && read == from.length, "the end came too early");
            from.isRead = true;
            isInputOver = true;
            closeIfOver();
        }
        return count > 0;
    }

    private void closeIfOver() {
        if (isInputOver && own.isEnded) {
            connection.close();
        }
    }

    private static byte byteAt(int name, int at) {
        return at < NAME_BYTES ? (byte) (name >>> (8 * at)) : (byte) ((at * 0x9E3779B9 + name) >>> 24);
    }
}
