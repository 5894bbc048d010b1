package chain;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import dev.ariadne.host.runtime.HostRuntime;
import dev.ariadne.raft.host.Wire;
import java.io.IOException;
import java.nio.file.Path;

/** Runs the master or a member of the chain. */
public final class Server {
    private Server() {}

    public static Booted boot(Host host) throws IOException {
        return host.id() == Master.ID ? new Master(host) : new Node(host);
    }

    /** The arguments are an ID from 1 to 4, a directory and the addresses. The example trusts its network. */
    public static void main(String[] arguments) throws InterruptedException {
        try {
            HostRuntime.start(
                            Integer.parseInt(arguments[0]),
                            Path.of(arguments[1]),
                            arguments[2],
                            Wire.PLAIN,
                            Server::boot)
                    .await();
        } catch (IOException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }
}
