package dev.ariadne.sim.workload.load;

/** The dense rounds of clients that are not a {@link Load}, such as those of a history. The test's thread waits for them as for the rounds of a load. */
public interface ClientRounds {
    boolean hasRoundsLeft();

    /** Returns the time at which the latest round starts. A shrunk plan can put that time far into the future. */
    long latestStart();

    /** Lets no further round begin. */
    void end();
}
