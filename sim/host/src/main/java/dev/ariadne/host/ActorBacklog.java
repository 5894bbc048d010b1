package dev.ariadne.host;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Counts the jobs that wait for the actors of one incarnation, and decides when the host must stop delivering messages. The size of a job is
 * unknown, so the first job that a message causes is assumed to retain that message. Only the event loop may use this class.
 */
@Internal
public final class ActorBacklog {
    private long bytes;

    /** The length of the message that the program is handling, until a job is charged for it. */
    private int unchargedBytes;

    /** Returns whether messages must wait. Timers and the results of actors never wait. */
    public boolean isFull() {
        return bytes >= Host.BACKLOG_BYTES_MAX;
    }

    /** Passes a message to the program. */
    public void deliver(Booted program, int from, byte[] message) {
        unchargedBytes = message.length;
        try {
            program.receive(from, message);
        } finally {
            unchargedBytes = 0;
        }
    }

    /** Counts a submitted job, and returns its weight. */
    public long addJob() {
        long weight = (long) unchargedBytes + SendBacklog.OVERHEAD_BYTES;
        unchargedBytes = 0;
        bytes += weight;
        return weight;
    }

    /** Stops counting the jobs that an actor has taken as a batch, given the sum of their weights. */
    public void removeJobs(long weight) {
        bytes -= weight;
    }
}
