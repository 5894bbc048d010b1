import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends the CPU-seconds, the real seconds, the module and the name of each test class to the file that the property
 * {@code tests.times} names. The CPU time includes all threads of the JVM, and the child processes that have ended.
 * Classes that start while another class runs, such as the fixtures of a nested launcher, count as part of that class.
 */
public final class TestClassTimes implements TestExecutionListener {
    private record Start(TestClassTimes listener, TestIdentifier test, String name, double cpuSeconds, long nanos) {}

    private static final double TICKS_PER_SECOND = 100;

    /** Removing the property switches off the copies of this class in child JVMs and on simulated machines. */
    private static final String FILE = System.clearProperty("tests.times");

    private static final AtomicReference<Start> running = new AtomicReference<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (FILE != null && running.get() == null && test.getSource().orElse(null) instanceof ClassSource source) {
            running.compareAndSet(null, new Start(this, test, source.getClassName(), cpuSeconds(), System.nanoTime()));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Start start = running.get();
        if (start == null || !start.listener().equals(this) || !start.test().equals(test)) {
            return;
        }
        running.set(null);
        String line = String.format(
                Locale.ROOT,
                "%.1f\t%.1f\t%s\t%s%n",
                cpuSeconds() - start.cpuSeconds(),
                (System.nanoTime() - start.nanos()) / 1e9,
                Path.of("").toAbsolutePath().getFileName(),
                start.name());
        try {
            Files.writeString(Path.of(FILE), line, CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the fields utime, stime, cutime and cstime, which proc_pid_stat(5) describes. */
    private static double cpuSeconds() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return Arrays.stream(afterName, 11, 15).mapToLong(Long::parseLong).sum() / TICKS_PER_SECOND;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
