package dev.ariadne.scenarios.live;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/**
 * The former name of {@link dev.ariadne.scenarios.bench.StoreSoak}.
 *
 * @deprecated use the class in {@code dev.ariadne.scenarios.bench}
 */
@Deprecated
public final class StoreSoak {
    /** The soak test's settings. */
    public record Options(Path directory, long puts, boolean oneDown, List<String> jvm) {
        public Options {
            jvm = List.copyOf(jvm);
        }
    }

    private final dev.ariadne.scenarios.bench.StoreSoak soak;

    public StoreSoak(Options options, String nodeMain, PrintWriter out) {
        var settings = new dev.ariadne.scenarios.bench.StoreSoak.Options(
                options.directory, options.puts, options.oneDown, options.jvm);
        soak = new dev.ariadne.scenarios.bench.StoreSoak(settings, nodeMain, out);
    }

    /** Sends the puts while printing progress, then measures a restart. */
    public void run() throws IOException, InterruptedException {
        soak.run();
    }
}
