package dev.ariadne.kvstore.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that sets how long a busy node's threads poll before they sleep. */
final class PollOption {
    private static final int USUAL_MICROS = 500;
    private static final int MICROS_MAX = 10_000;

    @Option(
            names = "--poll-micros",
            description = "Time in microseconds that threads busy-poll for more work before they sleep. Threads poll"
                    + " only while the gaps between requests are no longer than this time. Polling lowers latency, but"
                    + " keeps processors busy. Default: " + USUAL_MICROS
                    + ", or 0 if the process has only one processor or, on Linux, cannot use all processors.")
    private @Nullable Integer micros;

    /** @throws UsageException if the value is out of range */
    long nanos() {
        int chosen = micros == null ? usualMicros(Runtime.getRuntime().availableProcessors(), statistics()) : micros;
        if (chosen < 0 || chosen > MICROS_MAX) {
            throw new UsageException("--poll-micros must be between 0 and " + MICROS_MAX + ", not " + chosen);
        }
        return chosen * 1_000L;
    }

    /**
     * Returns the default polling time. Under a CPU quota, polling would use up the quota, and all threads would then
     * be suspended for the rest of the quota's period.
     *
     * @param statistics Linux's statistics, with a line for each processor of the computer
     */
    static int usualMicros(int available, List<String> statistics) {
        long all =
                statistics.stream().filter(line -> line.matches("cpu\\d+ .*")).count();
        return available > 1 && available >= all ? USUAL_MICROS : 0;
    }

    private static List<String> statistics() {
        try {
            return Files.readAllLines(Path.of("/proc/stat"));
        } catch (IOException notLinux) {
            return List.of();
        }
    }
}
