package dev.ariadne.scenarios.live;

import dev.ariadne.raft.host.Address;
import dev.ariadne.scenarios.live.LoadGenerator.Load;
import java.io.Closeable;
import java.io.IOException;

/** Clients of a store that each wait for an answer before they ask again. */
interface BenchClients extends Closeable {
    /** After so long without any answer a run fails. */
    int SILENCE_SECONDS_MAX = 20;

    /** Connects clients that all do the same operation. */
    interface Operation {
        BenchClients connect(Address leader, int clients) throws IOException;
    }

    /** Lets them work for so long, and waits for their last answers. */
    Load run(long nanos) throws IOException, InterruptedException;
}
