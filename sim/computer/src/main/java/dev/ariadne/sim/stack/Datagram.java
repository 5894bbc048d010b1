package dev.ariadne.sim.stack;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A received UDP packet and its sender. The receiver owns the bytes. */
@Internal
public final class Datagram {
    private final Endpoint source;
    private final byte[] data;

    Datagram(Endpoint source, byte[] data) {
        this.source = source;
        this.data = data;
    }

    /** Returns the sender's address and port. */
    public Endpoint source() {
        return source;
    }

    public byte[] data() {
        return data;
    }
}
