package dev.ariadne.scenarios.lab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heap usage and pauses parsed from a JVM's log.
 *
 * @param usedMiBMax the highest heap usage before a garbage collection
 * @param leftMiBMax the highest heap usage after a garbage collection
 * @param pauseNanosMax the longest stop-the-world pause, for garbage collection or any other reason
 */
record JvmLog(long usedMiBMax, long leftMiBMax, long pauseNanosMax) {
    private static final Pattern HEAP = Pattern.compile("(\\d+)M->(\\d+)M\\(\\d+M\\)");
    private static final Pattern PAUSE = Pattern.compile(" Safepoint .*, Total: (\\d+) ns");
    private static final String NAME = "jvm-";

    /** Returns the JVM option that writes this log to the directory. */
    static String option(Path directory) {
        return "-Xlog:gc,safepoint:file=" + directory.resolve(NAME + "%p.log") + ":uptime:filecount=0";
    }

    /** Reads the log of the process with the given ID. */
    static JvmLog read(Path directory, long pid) throws IOException {
        long used = 0;
        long left = 0;
        long paused = 0;
        for (String line : Files.readAllLines(directory.resolve(NAME + pid + ".log"))) {
            Matcher heap = HEAP.matcher(line);
            Matcher pause = PAUSE.matcher(line);
            if (heap.find()) {
                used = Math.max(used, Long.parseLong(heap.group(1)));
                left = Math.max(left, Long.parseLong(heap.group(2)));
            } else if (pause.find()) {
                paused = Math.max(paused, Long.parseLong(pause.group(1)));
            }
        }
        return new JvmLog(used, left, paused);
    }
}
