package dev.ariadne.scenarios.lab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heap usage and pauses parsed from a JVM's log, whose lines have monotonic timestamps.
 *
 * @param usedMiBMax the highest heap usage before a garbage collection
 * @param leftMiBMax the highest heap usage after a garbage collection
 * @param pauses the stop-the-world pauses, for garbage collection or any other reason
 */
record JvmLog(long usedMiBMax, long leftMiBMax, List<TimeInterval> pauses) {
    private static final Pattern HEAP = Pattern.compile("(\\d+)M->(\\d+)M\\(\\d+M\\)");
    private static final Pattern PAUSE = Pattern.compile("^\\[(\\d+)ns\\].* Safepoint .*, Total: (\\d+) ns");
    private static final String NAME = "jvm-";

    JvmLog {
        pauses = List.copyOf(pauses);
    }

    /** Returns the JVM option that writes this log to the directory. */
    static String option(Path directory) {
        return "-Xlog:gc,safepoint:file=" + directory.resolve(NAME + "%p.log") + ":timenanos:filecount=0";
    }

    /** Reads the log of the process with the given ID. */
    static JvmLog read(Path directory, long pid) throws IOException {
        long used = 0;
        long left = 0;
        List<TimeInterval> pauses = new ArrayList<>();
        for (String line : Files.readAllLines(directory.resolve(NAME + pid + ".log"))) {
            Matcher heap = HEAP.matcher(line);
            Matcher pause = PAUSE.matcher(line);
            if (heap.find()) {
                used = Math.max(used, Long.parseLong(heap.group(1)));
                left = Math.max(left, Long.parseLong(heap.group(2)));
            } else if (pause.find()) {
                long end = Long.parseLong(pause.group(1));
                pauses.add(new TimeInterval(end - Long.parseLong(pause.group(2)), end));
            }
        }
        return new JvmLog(used, left, pauses);
    }

    /** Returns the longest pause in nanoseconds. */
    long pauseMax() {
        return pauses.stream().mapToLong(TimeInterval::nanos).max().orElse(0);
    }
}
