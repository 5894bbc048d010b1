package dev.ariadne.scenarios.live;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/**
 * The former name of {@link dev.ariadne.scenarios.lab.bench.StoreSoak}.
 *
 * @deprecated use the class in {@code dev.ariadne.scenarios.lab.bench}
 */
@Deprecated
public final class StoreSoak extends dev.ariadne.scenarios.lab.bench.StoreSoak {
    /** The soak test's settings. */
    public record Options(Path directory, long puts, boolean oneDown, List<String> jvm) {
        public Options {
            jvm = List.copyOf(jvm);
        }
    }

    public StoreSoak(Options options, String nodeMain, PrintWriter out) {
        super(
                new dev.ariadne.scenarios.lab.bench.StoreSoak.Options(
                        options.directory, options.puts, options.oneDown, options.jvm),
                nodeMain,
                out);
    }
}
