package dev.ariadne.sim.disk;

import java.io.IOException;

/** Thrown when the disk has no free space to create or write a file. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1;

    DiskFullException(String name) {
        super("no room left on the disk for " + name + " (injected)");
    }
}
