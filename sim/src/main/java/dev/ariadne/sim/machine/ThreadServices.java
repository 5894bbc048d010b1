package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.IoCall;
import dev.ariadne.sim.file.ProcessServices;
import dev.ariadne.sim.hook.Guest;
import java.io.IOException;

/** The services that the files of a process get from its simulated threads. */
final class ThreadServices implements ProcessServices {
    @Override
    public <T> T outside(IoCall<T> call) throws IOException {
        Guest.beginOutside();
        try {
            return call.run();
        } finally {
            Guest.endOutside();
        }
    }
}
