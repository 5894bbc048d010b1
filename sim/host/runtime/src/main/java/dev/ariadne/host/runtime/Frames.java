package dev.ariadne.host.runtime;

/**
 * The format of a connection. A frame is its length in four bytes, a type in one byte, and a body. The length includes the type. The process that
 * dials begins with a greeting, which has its own ID and the ID of its peer. A new version of the protocol needs another type of greeting.
 */
final class Frames {
    static final byte GREETING = 'G';
    static final byte MESSAGE = 'M';
    static final byte HEARTBEAT = 'H';

    static final int HEADER_BYTES = 5;
    static final int GREETING_BYTES = 8;

    private Frames() {}
}
