package dev.ariadne.raft.node;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A kind of work that a node can abandon without failing a request. */
@Internal
public enum BackgroundJob {
    SNAPSHOT("snapshot"),
    SNAPSHOT_SEND("sending a snapshot"),
    SNAPSHOT_RECEIVE("receiving a snapshot"),
    LEADERSHIP_TRANSFER("leadership transfer"),
    PROMOTION("promotion of a learner");

    private final String text;

    BackgroundJob(String text) {
        this.text = text;
    }

    /** Returns the name of the job in a node's log. */
    public String text() {
        return text;
    }
}
