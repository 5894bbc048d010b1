package dev.ariadne.scenarios.lab.bench;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The JVM options of benchmarked servers: those of {@code ./ariadne node}, with a 512 MiB heap. */
final class ServerJvm {
    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /** All options except the choice of garbage collector. */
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
            // not Linux, or a kernel without transparent huge pages
        }
        return List.copyOf(options);
    }
}
