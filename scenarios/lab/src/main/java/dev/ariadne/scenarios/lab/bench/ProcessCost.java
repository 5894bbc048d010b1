package dev.ariadne.scenarios.lab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The resources that some processes have used so far, as reported by Linux.
 *
 * @param cpuSeconds the CPU time in user and system mode
 * @param writtenBytes the bytes written to disks, or zero if the system does not report them
 */
record ProcessCost(double cpuSeconds, long writtenBytes) {
    /** The clock rate of {@code /proc/PID/stat}, which is the same on all current Linux systems. */
    private static final double TICKS_PER_SECOND = 100;

    static ProcessCost of(List<Long> pids) throws IOException {
        double seconds = 0;
        long written = 0;
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            seconds += cpuSeconds(Files.readString(process.resolve("stat")));
            written += number(process.resolve("io"), "write_bytes: (\\d+)");
        }
        return new ProcessCost(seconds, written);
    }

    /** Returns the process's peak resident memory, including the heap, or zero if the system does not report it. */
    static long residentBytesMax(long pid) throws IOException {
        return number(Path.of("/proc", Long.toString(pid), "status"), "VmHWM:\\s+(\\d+) kB") << 10;
    }

    ProcessCost plus(ProcessCost other) {
        return new ProcessCost(cpuSeconds + other.cpuSeconds, writtenBytes + other.writtenBytes);
    }

    ProcessCost since(ProcessCost before) {
        return new ProcessCost(cpuSeconds - before.cpuSeconds, writtenBytes - before.writtenBytes);
    }

    /**
     * Sums utime and stime, the 12th and 13th fields after the command name (see {@code proc(5)}). The name is in
     * parentheses and may contain any character.
     */
    private static double cpuSeconds(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    /** Returns the number in the pattern's first group on a matching line of the file, or zero if no line matches or the file is unreadable. */
    private static long number(Path file, String line) throws IOException {
        Matcher matcher =
                Pattern.compile("(?m)^" + line + "$").matcher(Files.isReadable(file) ? Files.readString(file) : "");
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }
}
