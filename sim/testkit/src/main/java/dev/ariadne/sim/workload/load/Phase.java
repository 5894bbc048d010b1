package dev.ariadne.sim.workload.load;

/**
 * The part of a run that is in progress, for the progress line of a long run.
 *
 * @param share the completed share of the phase, or a negative number if it is unknown
 */
public record Phase(String name, double share) {
    public static Phase of(String name) {
        return new Phase(name, -1);
    }

    @Override
    public String toString() {
        return share < 0 ? name : name + ", " + (int) (100 * Math.min(1, share)) + " %";
    }
}
