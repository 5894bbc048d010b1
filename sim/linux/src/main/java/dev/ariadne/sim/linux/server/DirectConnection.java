package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.linux.net.DirectSocket;
import dev.ariadne.sim.linux.process.Kernel;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The test's connection to a {@link LinuxServer}. It bypasses the network, and no simulated time passes while the server works for it. */
public final class DirectConnection {
    /** A request may include short sleeps, such as the back-off of a spin lock. A longer wait needs simulated time to pass. */
    private static final long SLEEP_MAX_NANOS = 50_000_000;

    private final LinuxServer server;
    private final Kernel kernel;
    private final DirectSocket socket;
    private boolean hasHungUp;

    DirectConnection(LinuxServer server, Kernel kernel, DirectSocket socket) {
        this.server = server;
        this.kernel = kernel;
        this.socket = socket;
    }

    /** Lets the server finish the work that it can do at once, and returns whether this connection can then carry a request. */
    public boolean isUsable() {
        if (!kernel.hasEnded()) {
            server.runUntil(() -> true, 0);
        }
        return isOpen() && !kernel.isStopping();
    }

    public boolean isOpen() {
        return !hasHungUp && !socket.isClosed() && !kernel.hasEnded();
    }

    /**
     * Sends a request, and runs the server until the response is complete.
     *
     * @param task names the request in a message
     * @param reader receives the server's output piece by piece, and returns whether the response is complete
     * @return false if the server has closed the connection first, or would have to wait
     */
    public boolean exchange(byte[] request, Supplier<String> task, Predicate<byte[]> reader) {
        boolean[] isComplete = {false};
        server.announceQuery();
        socket.deliver(request);
        server.runUntil(
                () -> {
                    isComplete[0] = reader.test(server.hashed(socket.takeOutput()));
                    return isComplete[0] || !isOpen();
                },
                SLEEP_MAX_NANOS,
                task);
        return isComplete[0];
    }

    /** Closes the connection. The server notices that when it next runs. */
    public void hangUp() {
        if (isOpen()) {
            hasHungUp = true;
            socket.hangUp();
        }
    }

    /** Closes the connection, and lets the server release its resources. */
    public void close() {
        hangUp();
        if (!kernel.hasEnded()) {
            server.runUntil(() -> socket.isClosed() || kernel.hasEnded(), 0);
        }
    }
}
