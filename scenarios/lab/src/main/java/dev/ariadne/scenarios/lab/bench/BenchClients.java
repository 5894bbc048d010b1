package dev.ariadne.scenarios.lab.bench;

import dev.ariadne.raft.host.Address;
import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import java.io.Closeable;
import java.io.IOException;

/** Closed-loop benchmark clients: each waits for a response before it sends its next request. */
interface BenchClients extends Closeable {
    /** A run fails if no response arrives for this long. */
    int SILENCE_SECONDS_MAX = 20;

    /** Creates connected clients that all perform the same operation. */
    interface Operation {
        BenchClients connect(Address leader, int clients) throws IOException;
    }

    /** Runs the clients for the given time, then waits for their outstanding responses. */
    Load run(long nanos) throws IOException, InterruptedException;
}
