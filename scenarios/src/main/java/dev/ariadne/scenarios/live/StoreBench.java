package dev.ariadne.scenarios.live;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/**
 * The former name of {@link dev.ariadne.scenarios.lab.bench.StoreBench}.
 *
 * @deprecated use the class in {@code dev.ariadne.scenarios.lab.bench}
 */
@Deprecated
public final class StoreBench extends dev.ariadne.scenarios.lab.bench.StoreBench {
    /** The benchmark's settings. */
    public record Options(Path directory, List<Integer> clients, double seconds, int rounds) {
        public Options {
            clients = List.copyOf(clients);
        }
    }

    public StoreBench(Options options, String nodeMain, PrintWriter out) {
        super(
                new dev.ariadne.scenarios.lab.bench.StoreBench.Options(
                        options.directory, options.clients, options.seconds, options.rounds),
                nodeMain,
                out);
    }
}
