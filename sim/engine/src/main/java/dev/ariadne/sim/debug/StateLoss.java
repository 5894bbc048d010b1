package dev.ariadne.sim.debug;

/**
 * A variable that a process changed, and that a later process of the same machine used without having restored it. The values are given as text.
 *
 * @param restart the time at which the later process started
 */
public record StateLoss(
        Variable variable, long restart, Use lastChange, String lostValue, Use firstUse, String newValue) {
    /**
     * Identifies a field or a local variable in all processes of a machine.
     *
     * @param scope the class or the method that has the variable, with the number of the object or the call
     */
    public record Variable(int machine, String scope, String name) {}

    /**
     * @param place text such as {@code Ledger.java:21}
     * @param time nanoseconds of simulated time
     */
    public record Use(String place, long time) {}
}
