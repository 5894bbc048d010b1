package dev.ariadne.sim.process;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Responds to messages for a terminated process, as the operating system does while the machine is up. */
@Internal
@FunctionalInterface
public interface Deputy {
    /** Returns the response to a message, or null to send none. */
    byte @Nullable [] answer(byte[] message);
}
