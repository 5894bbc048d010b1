package dev.ariadne.sim.stack;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A series of echo requests to one address, which tests whether the host is reachable. */
@Internal
public final class Ping implements AutoCloseable {
    final long id;
    private final NetworkStack stack;
    private final IpAddress target;
    private final Runnable onReply;
    private boolean hasReply;

    Ping(NetworkStack stack, long id, IpAddress target, Runnable onReply) {
        this.stack = stack;
        this.id = id;
        this.target = target;
        this.onReply = onReply;
    }

    /** Sends one echo request. The request or its reply can be lost. */
    public void send() {
        stack.send(stack.source(IpAddress.ANY, target), target, Packet.echo(Packet.ECHO, id));
    }

    public boolean hasReply() {
        return hasReply;
    }

    void replied() {
        hasReply = true;
        onReply.run();
    }

    /** Ignores further replies. */
    @Override
    public void close() {
        stack.forget(this);
    }
}
