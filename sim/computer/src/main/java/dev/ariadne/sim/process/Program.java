package dev.ariadne.sim.process;

/** The software under test, which the simulation can boot any number of times. */
@FunctionalInterface
public interface Program {
    /**
     * Boots an incarnation. The boot may use the disk, and lasts as long as its disk calls take. Messages, timers and actor results are
     * delivered only after the boot, and messages sent during the boot leave when it ends. If this method throws, the boot fails and the
     * process stays down.
     */
    dev.ariadne.host.Booted boot(Host host) throws Exception;
}
