package dev.ariadne.sim.linux;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.Guest;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Runs code with the real files and properties of this computer, even if the caller is test code on a machine. */
@Internal
public final class RealWorld {
    private RealWorld() {}

    public static <T> T call(Supplier<T> code) {
        if (!Agent.isInstalled()) {
            return code.get();
        }
        Guest.beginOutside();
        try {
            return code.get();
        } finally {
            Guest.endOutside();
        }
    }
}
