package dev.ariadne.sim.disk;

/** Thrown when the disk has no free space to create or write a file. */
public final class DiskFullException extends dev.ariadne.host.DiskFullException {
    private static final long serialVersionUID = 1;

    DiskFullException(String name) {
        super("no room left on the disk for " + name + " (injected)");
    }
}
