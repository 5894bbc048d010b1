package dev.ariadne.scenarios.live;

import dev.ariadne.scenarios.cli.Main;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the store on simulated machines as {@code ./ariadne node} starts it, and provides an HTTP client for it. */
final class StoreMachines {
    /** A node's data directory. */
    static final String DATA = "/data";

    private StoreMachines() {}

    /** Adds the servers n1, n2 and so on. */
    static List<Machine> add(Sim sim, int nodes) {
        return sim.cluster("n", nodes, Main.class, node -> {
                    String cluster = node.cluster().join(peer -> "http://" + peer.name() + ":9021");
                    return List.of(
                            "node", "--id", "" + node.index(), "--cluster", cluster, "--data", DATA, "--insecure");
                })
                .machines();
    }

    /** Writes the value, or reads the path if {@code value} is null. Reading an absent key returns null. */
    static @Nullable String call(int node, String path, @Nullable String value) throws IOException {
        URL url = new URL("http://n" + node + ":9121/" + path);
        HttpURLConnection connection = (HttpURLConnection) url.openConnection();
        connection.setConnectTimeout(1_000);
        connection.setReadTimeout(2_000);
        connection.setRequestProperty("Connection", "close");
        if (value != null) {
            connection.setRequestMethod("PUT");
            connection.setDoOutput(true);
            connection.getOutputStream().write(value.getBytes(StandardCharsets.UTF_8));
        }
        int status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_NOT_FOUND) {
            return null;
        }
        if (status >= HttpURLConnection.HTTP_BAD_REQUEST) {
            throw new IOException("status " + status);
        }
        return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
