package dev.ariadne.sim.hook;

/** Takes the current thread out of the simulation for one call of a method, depending on its arguments. */
public final class Outside {
    private Outside() {}

    public static void beginIf(boolean condition) {
        if (condition) {
            Guest.beginOutside();
        }
    }

    public static void endIf(boolean condition) {
        if (condition) {
            Guest.endOutside();
        }
    }
}
