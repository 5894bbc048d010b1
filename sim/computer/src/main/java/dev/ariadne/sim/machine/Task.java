package dev.ariadne.sim.machine;

/** Ordinary blocking code that a test runs on a machine. */
@FunctionalInterface
public interface Task {
    void run() throws Exception;
}
