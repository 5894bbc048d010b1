package dev.ariadne.scenarios.live;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/**
 * The former name of {@link dev.ariadne.scenarios.bench.StoreBench}.
 *
 * @deprecated use the class in {@code dev.ariadne.scenarios.bench}
 */
@Deprecated
public final class StoreBench {
    /** The benchmark's settings. */
    public record Options(Path directory, List<Integer> clients, double seconds, int rounds) {
        public Options {
            clients = List.copyOf(clients);
        }
    }

    private final dev.ariadne.scenarios.bench.StoreBench bench;

    public StoreBench(Options options, String nodeMain, PrintWriter out) {
        var settings = new dev.ariadne.scenarios.bench.StoreBench.Options(
                options.directory, options.clients, options.seconds, options.rounds);
        bench = new dev.ariadne.scenarios.bench.StoreBench(settings, nodeMain, out);
    }

    /** Also measures etcd through jetcd, whose jars are in the given directory. */
    public void addJetcd(Path jars) throws IOException {
        bench.addJetcd(jars);
    }

    /** Runs the benchmark and prints the results as tables. */
    public void run() throws IOException, InterruptedException {
        bench.run();
    }
}
