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

    /** Returns the object that runs the result handlers of a batch, given the sum of its weights and the number of its jobs. */
    public Results resultsOf(long weight, int jobs) {
        return new Results((int) (weight / jobs) - SendBacklog.OVERHEAD_BYTES, jobs);
    }

    /**
     * Passes the messages that a batch retains on to the jobs that its results cause. Each result gets the average, so a weight cannot grow in a
     * cycle of jobs and results.
     */
    public final class Results {
        private final int averageBytes;
        private int sharesLeft;

        private Results(int averageBytes, int shares) {
            this.averageBytes = averageBytes;
            sharesLeft = shares;
        }

        public void handle(Runnable handler) {
            unchargedBytes = sharesLeft > 0 ? averageBytes : 0;
            sharesLeft = Math.max(0, sharesLeft - 1);
            try {
                handler.run();
            } finally {
                unchargedBytes = 0;
            }
        }
    }
}
