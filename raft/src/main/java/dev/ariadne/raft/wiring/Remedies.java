package dev.ariadne.raft.wiring;

/** Supplies the parts of error messages that name the options, commands or methods of the hosted program. */
public interface Remedies {
    /** Returns the name of the option that makes a node join an existing cluster. */
    String joinOption();

    /** Returns the phrase for a start with the {@link #joinOption} turned off. */
    String withoutJoin();

    /** Returns the name of the option that lists the members. */
    String membersOption();

    /** Returns the command that adds this node to the discovered cluster. */
    String add(Discovery cluster);

    /** Returns the instructions for a member that has lost its disk. */
    String lostDisk();

    /** Returns the instructions for a member whose disk must not be used again. */
    String outdatedDisk();

    /** Returns the instructions for a directory that records none of the configured addresses, if none of its members responds. */
    String foreignDisk();

    /** Returns the instructions for a member that does not listen at its recorded address. */
    String changedAddress();

    /** Returns the instructions for finding out why a node's data differs from the majority's. */
    String divergence();
}
