package dev.ariadne.sim.disk;

/** A fault that has been declared to a disk. */
@FunctionalInterface
public interface DiskFault {
    /** Returns the number of calls that the fault has affected, including calls that a crash undid. */
    long calls();
}
