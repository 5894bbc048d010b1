package dev.ariadne.kvstore.internal.http;

import dev.ariadne.raft.log.Bytes;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** A response body that is produced part by part while it is sent. This class is not thread-safe. */
public final class HttpParts implements Iterator<Bytes> {
    private final Iterator<Bytes> parts;
    private final Runnable onEnd;
    private boolean ended;

    /** @param onEnd runs once, when the parts are exhausted or {@link #end} is called */
    public HttpParts(Iterator<Bytes> parts, Runnable onEnd) {
        this.parts = parts;
        this.onEnd = onEnd;
    }

    @Override
    public boolean hasNext() {
        if (!ended && !parts.hasNext()) {
            end();
        }
        return !ended;
    }

    @Override
    public Bytes next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return parts.next();
    }

    /** Abandons the remaining parts. */
    void end() {
        if (!ended) {
            ended = true;
            onEnd.run();
        }
    }
}
