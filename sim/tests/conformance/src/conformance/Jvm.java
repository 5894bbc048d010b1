package conformance;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A child JVM that prints verdicts. Its limits are in CPU time, so that a busy computer does not change the results. */
final class Jvm implements AutoCloseable {
    /** A JVM is idle if it uses a processor for less than this fraction of the time. Flight Recorder alone needs about a sixtieth. */
    private static final int IDLE_DIVISOR = 30;

    private final Process process;

    /** An empty element marks the end of the output. */
    private final BlockingQueue<Optional<String>> verdicts = new LinkedBlockingQueue<>();

    Jvm(List<String> arguments, Path directory, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-ea",
                "--enable-preview",
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+UseSerialGC",
                "-XX:-CreateCoredumpOnCrash"));
        command.addAll(arguments);
        Files.createDirectories(directory);
        Files.createDirectories(log.getParent());
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        Thread reader = new Thread(() -> read(log));
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Path log) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
                Writer copy = Files.newBufferedWriter(log)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                copy.append(line).append('\n');
                if (line.startsWith(Launcher.VERDICT)) {
                    verdicts.add(Optional.of(line.substring(Launcher.VERDICT.length())));
                }
            }
        } catch (IOException e) {
            // The JVM was killed, which closes the stream.
        } finally {
            verdicts.add(Optional.empty());
        }
    }

    OutputStream input() {
        return process.getOutputStream();
    }

    /**
     * Waits for the next verdict. The result is empty if the JVM has ended.
     *
     * @param idleLimit how long the JVM may use almost no CPU time
     */
    Optional<String> nextVerdict(Duration cpuLimit, Duration idleLimit) throws InterruptedException, TimeoutException {
        Duration start = cpuTime();
        Duration lastActive = start;
        for (int idleSeconds = 0; idleSeconds < idleLimit.toSeconds(); ) {
            Optional<String> verdict = verdicts.poll(1, TimeUnit.SECONDS);
            if (verdict != null) {
                return verdict;
            }
            Duration now = cpuTime();
            if (now.minus(start).compareTo(cpuLimit) > 0) {
                throw new TimeoutException("still running after " + cpuLimit.toSeconds() + " s of CPU time");
            }
            if (now.minus(lastActive).compareTo(idleLimit.dividedBy(IDLE_DIVISOR)) > 0) {
                lastActive = now;
                idleSeconds = 0;
            } else if (!hasRunnableThread()) {
                idleSeconds++;
            }
        }
        throw new TimeoutException("idle for " + idleLimit.toSeconds() + " s");
    }

    /** Returns whether a thread is running or waiting for a processor. On a busy computer, such a JVM can use almost no CPU time. */
    private boolean hasRunnableThread() {
        File[] threads = new File("/proc/" + process.pid() + "/task").listFiles();
        for (File thread : threads == null ? new File[0] : threads) {
            try {
                if (Files.readString(thread.toPath().resolve("status"), StandardCharsets.ISO_8859_1)
                        .contains("\nState:\tR")) {
                    return true;
                }
            } catch (IOException e) {
                // The thread has ended.
            }
        }
        return false;
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Makes the JVM write the stacks of its threads to the log. */
    void dumpThreads() throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -QUIT " + process.pid()).start().waitFor();
        process.waitFor(2, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
