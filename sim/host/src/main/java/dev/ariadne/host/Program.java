package dev.ariadne.host;

/**
 * An event-driven program, which is usually given as a constructor.
 *
 * @param <B> the type of the running program
 */
@FunctionalInterface
public interface Program<B extends Booted> {
    /** Boots an incarnation. The boot may use the disk. Messages, timers and jobs wait until it has returned. If it throws or returns null, the process stops. */
    B boot(Host host) throws Exception;
}
