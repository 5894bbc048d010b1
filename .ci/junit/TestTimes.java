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
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Measures each test class and each test method, in the files {@code classes.tsv} and {@code methods.tsv} of the folder that the property
 * {@code tests.times} names. A line has the CPU-seconds, the real seconds, the module and the name. The CPU time includes all threads of the
 * JVM, and the child processes that have ended. The fixtures of a nested launcher count as part of the test that runs them.
 */
public final class TestTimes implements TestExecutionListener {
    private record Start(TestTimes listener, TestIdentifier test, String name, double cpuSeconds, long nanos) {}

    private static final double TICKS_PER_SECOND = 100;

    /** Removing the property switches off the copies of this class in child JVMs and on simulated machines. */
    private static final String FOLDER = System.clearProperty("tests.times");

    private static final AtomicReference<Start> runningClass = new AtomicReference<>();
    private static final AtomicReference<Start> runningMethod = new AtomicReference<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (FOLDER == null) {
            return;
        }
        TestSource source = test.getSource().orElse(null);
        if (source instanceof ClassSource type) {
            start(runningClass, test, type.getClassName());
        } else if (source instanceof MethodSource method) {
            start(runningMethod, test, method.getClassName() + "#" + method.getMethodName());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        finish(runningMethod, test, "methods.tsv");
        finish(runningClass, test, "classes.tsv");
    }

    private void start(AtomicReference<Start> running, TestIdentifier test, String name) {
        if (running.get() == null) {
            running.compareAndSet(null, new Start(this, test, name, cpuSeconds(), System.nanoTime()));
        }
    }

    private void finish(AtomicReference<Start> running, TestIdentifier test, String file) {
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
            Files.writeString(Path.of(FOLDER, file), line, CREATE, APPEND);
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
