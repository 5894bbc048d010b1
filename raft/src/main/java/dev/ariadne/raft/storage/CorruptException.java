package dev.ariadne.raft.storage;

import dev.ariadne.raft.codec.CodecException;
import java.io.IOException;

/**
 * Thrown if a file contains data that this node cannot have written, or lacks data that it must contain. The node must
 * not start or continue, because a gap in its log would invalidate its votes and acknowledgements. It can rejoin as a
 * new node; see {@link Bootstrap}. The message names the file and, if applicable, the offset.
 */
public final class CorruptException extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptException(String file, String problem) {
        super(file + ": " + problem);
    }

    CorruptException(String file, CodecException e) {
        super(file + ": " + e.getMessage(), e);
    }
}
