package dev.ariadne.sim.disk;

import java.io.IOException;

/** The disk has no free space for a creation or a write. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1;

    DiskFullException(String name) {
        super("no room left on the disk for " + name + " (injected)");
    }
}
