package dev.ariadne.scenarios.host;

import dev.ariadne.host.Program;
import java.util.function.BooleanSupplier;

/** Runs the programs of one contract test on either host. */
interface Processes {
    /** The IDs up to this one have an address, and the greater ones are clients. */
    int LAST_SERVER = 2;

    /** Boots a process on the disk of its previous incarnation, and returns when the boot has succeeded or failed. */
    void start(int id, Program<?> program) throws Exception;

    void stop(int id) throws Exception;

    /** Gives a stopped process an empty disk. */
    void wipe(int id);

    /** Runs an action on the event loop of a process, and waits for it. */
    void onLoop(int id, Runnable action) throws Exception;

    void await(BooleanSupplier condition) throws Exception;

    /** Waits until a process has stopped itself or has failed to boot, and returns the reason. */
    String awaitFailure(int id) throws Exception;

    /** Keeps the calling actor busy until {@link #releaseActor}. */
    void holdActor(int id);

    void releaseActor(int id);
}
