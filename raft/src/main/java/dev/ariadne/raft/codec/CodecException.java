package dev.ariadne.raft.codec;

/** Thrown for malformed input. The one-line message describes the problem and its position. */
public final class CodecException extends Exception {
    private static final long serialVersionUID = 1L;

    public CodecException(String message) {
        super(message);
    }
}
