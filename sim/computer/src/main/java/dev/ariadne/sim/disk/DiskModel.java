package dev.ariadne.sim.disk;

import dev.ariadne.sim.world.Draws;
import java.util.Locale;

/** The rules that decide what a machine's files contain after a power loss. {@code docs/what-is-simulated.md} describes each model. */
public enum DiskModel {
    /** ext4 with the default mount options of Linux. */
    EXT4,

    /** XFS with the default mount options of Linux. */
    XFS,

    /**
     * Any 512-byte sector that was not synced may be lost, independently of the others and of the file's length. This is harsher than ext4
     * and XFS, and suits programs that must run on any file system.
     */
    STRICT;

    /** The name of the knob that stores the model in a plan. A plan without this knob uses {@link #STRICT}. */
    public static final String KNOB = "filesystem";

    /** Returns the model to use for a seed if the test does not choose a model. */
    public static DiskModel defaultFor(Draws draws) {
        return draws.nextBoolean() ? EXT4 : XFS;
    }

    /**
     * Returns the model with the given {@link #label}.
     *
     * @throws IllegalArgumentException if there is no such model
     */
    public static DiskModel parse(String label) {
        for (DiskModel model : values()) {
            if (model.label().equals(label)) {
                return model;
            }
        }
        throw new IllegalArgumentException("Unknown file system '" + label + "'. Use ext4, xfs or strict.");
    }

    /** Returns the name that plans, reports and command lines use: {@code ext4}, {@code xfs} or {@code strict}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
