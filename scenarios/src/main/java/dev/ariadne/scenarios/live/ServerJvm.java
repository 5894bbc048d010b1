package dev.ariadne.scenarios.live;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What the JVM of a server that is measured is told: as {@code ./ariadne node} does, with a heap of half a gigabyte. */
final class ServerJvm {
    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /** All but the collector. */
    static final List<String> COMMON = common();

    static final List<String> OPTIONS =
            ImmutableList.<String>builder().addAll(COMMON).add("-XX:+UseG1GC").build();

    private ServerJvm() {}

    private static List<String> common() {
        List<String> options =
                new ArrayList<>(List.of("-Xms512m", "-Xmx512m", "-Dio.netty.leakDetection.level=disabled"));
        try {
            if (Files.readString(HUGE_PAGES).contains("[madvise]")) {
                options.add("-XX:+UseTransparentHugePages");
            }
        } catch (IOException none) {
            // not Linux, or one without them
        }
        return List.copyOf(options);
    }
}
