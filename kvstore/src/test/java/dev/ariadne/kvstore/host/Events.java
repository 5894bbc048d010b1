package dev.ariadne.kvstore.host;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the events that a node reports. */
final class Events implements NodeListener {
    final List<String> refusals = new CopyOnWriteArrayList<>();
    volatile boolean removed;
    volatile boolean mayFail;
    volatile String failure = "";

    @Override
    public void failed(String reason, Throwable bug) {
        failure = reason;
        if (!mayFail) {
            throw new AssertionError(reason, bug);
        }
    }

    @Override
    public void refused(String line) {
        refusals.add(line);
    }

    @Override
    public void removed() {
        removed = true;
    }
}
