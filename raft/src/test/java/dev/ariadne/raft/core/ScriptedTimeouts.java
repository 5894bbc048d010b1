package dev.ariadne.raft.core;

/** Lets tests outside this package set the election timeout of a core. */
public final class ScriptedTimeouts {
    private ScriptedTimeouts() {}

    public static void set(RawNode node, int electionTimeout) {
        node.setElectionTimeout(electionTimeout);
    }
}
