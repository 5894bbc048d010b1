package dev.ariadne.sim.thread;

/**
 * A request of a native program that the operating system has rejected. A program that keeps waiting often lacks such a file or call.
 *
 * @param request a path, or a system call
 * @param error the name of the error, such as ENOENT
 * @param isLimitOfMachine whether the request might have succeeded on real Linux with the same files
 */
public record Denial(String request, String error, boolean isLimitOfMachine) {}
