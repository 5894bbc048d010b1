package dev.ariadne.sim.stack;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A received UDP packet and its sender. The receiver owns the bytes. */
@Internal
public final class Datagram {
    private final HostPort from;
    private final Endpoint source;
    private final byte[] data;

    Datagram(HostPort from, Endpoint source, byte[] data) {
        this.from = from;
        this.source = source;
        this.data = data;
    }

    public HostPort from() {
        return from;
    }

    /** Returns the sender's address and port. */
    public Endpoint source() {
        return source;
    }

    public byte[] data() {
        return data;
    }
}
