package dev.ariadne.sim.file;

import java.io.IOException;

/** The services that files need from their process, apart from the disk. The defaults suit code that runs without the agent. */
public interface ProcessServices {
    /** The services of a thread that is not simulated. */
    ProcessServices NONE = new ProcessServices() {};

    /** Runs a call outside the simulation: it reaches the real operating system, takes no simulated time and switches no threads. */
    default <T> T outside(IoCall<T> call) throws IOException {
        return call.run();
    }
}
