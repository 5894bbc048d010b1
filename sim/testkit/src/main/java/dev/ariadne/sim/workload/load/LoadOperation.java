package dev.ariadne.sim.workload.load;

/** The code that the threads of a load repeat. */
public interface LoadOperation {
    void run(String id) throws Exception;

    /** Distinguishes the operation's own assertions from the {@code assert} of a library. */
    boolean isTestAssertion(AssertionError thrown);

    /** Returns whether the same thread must repeat a failed operation in its next turn, even if the load does not retry. The hooks are disabled. */
    boolean retriesAtOnce(String id);
}
