package dev.ariadne.sim.race;

/** Numbers objects in the order in which they are first seen. It neither keeps them alive nor assigns their identity hashes. */
public final class ObjectNumbers {
    private final ShadowTable shadows = new ShadowTable();

    /** Returns a positive number. */
    public int of(Object object) {
        return shadows.of(object).number;
    }
}
