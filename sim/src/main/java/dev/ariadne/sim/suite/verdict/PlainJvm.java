package dev.ariadne.sim.suite.verdict;

import dev.ariadne.sim.engine.run.ChildJvm;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.Executions;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.run.BuildContext;
import dev.ariadne.sim.suite.run.Progress;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.text.Quantities;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestIdentifier;

/** Runs tests in a new JVM without the simulator. That JVM has the options, the properties and the files of the build, but reaches no real server. Its changes to real files are undone. */
final class PlainJvm {
    private static final long POLL_MILLIS = 100;
    private static final Duration START_TIME = Duration.ofMinutes(1);
    private static final Duration EXIT_TIME = Duration.ofSeconds(10);

    /** How a test has ended. */
    enum Ending {
        /** The test has passed, failed or been skipped. */
        FINISHED,
        TIMED_OUT,
        /** The JVM exited during the test, which fails an ordinary build too. */
        EXITED,
        /** The JVM could not start, or the engine did not execute the test. */
        NOT_RUN
    }

    /** @param log the path of the JVM's output */
    record Result(Ending ending, Execution execution, String log) {
        /** Returns whether the test has failed, and has failed without the interference of the fence. */
        boolean isRed() {
            return execution.blocked.isEmpty()
                    && (ending == Ending.EXITED || (ending == Ending.FINISHED && execution.failure != null));
        }

        /** Returns whether the fence may have kept the test from passing. */
        boolean isBlocked() {
            return !execution.blocked.isEmpty() && !isGreen();
        }

        /** Returns whether the test has passed, or was skipped without the interference of the fence. */
        boolean isGreen() {
            return ending == Ending.FINISHED
                    && execution.failure == null
                    && (execution.blocked.isEmpty() || execution.skipCount() == 0);
        }
    }

    private final SuiteSettings settings;
    private final Executions executions;
    private final OutputFolder folder;
    private final Predicate<SelectedTest> isLate;
    private final Path backup;
    private long lastProgress = System.nanoTime();

    /** The real time that the current test may take. */
    private Duration limit;

    private boolean hasStarted;
    private boolean wasStoppedByDeadline;
    private PlainJvmMain.@Nullable Kind lastKind;

    private PlainJvm(
            List<SelectedTest> tests,
            Function<SelectedTest, Duration> limits,
            Predicate<SelectedTest> isLate,
            Path backup,
            SuiteSettings settings) {
        this.settings = settings;
        this.isLate = isLate;
        this.backup = backup;
        limit = limits.apply(tests.get(0));
        folder = new OutputFolder(tests.get(0).name());
        executions = new Executions(tests, () -> 0, () -> false, test -> {
            lastProgress = System.nanoTime();
            settings.progress.setCurrentTest(test);
            limit = limits.apply(test);
        });
    }

    /**
     * Runs tests in the given order, and returns their results by their IDs. After a test that does not end, the others continue in a new JVM.
     *
     * @param limits returns the real time that a test may take
     * @param isLate returns whether the deadline for a test has passed, in which case the test is stopped or omitted, and has no result
     */
    static Map<String, Result> run(
            List<SelectedTest> tests,
            Function<SelectedTest, Duration> limits,
            Predicate<SelectedTest> isLate,
            SuiteSettings settings) {
        Map<String, Result> results = new HashMap<>();
        settings.progress.setPhase("on a plain JVM, which allows each test " + settings.hang.toSeconds() + " s");
        List<SelectedTest> left = new ArrayList<>(tests);
        left.removeIf(isLate);
        if (left.isEmpty()) {
            return results;
        }
        Progress.print("Ariadne runs " + Quantities.count(left.size(), "test") + " on a plain JVM.");
        try (FileRestorer restorer = new FileRestorer()) {
            while (!left.isEmpty()) {
                List<SelectedTest> next = List.copyOf(settings.firstProcessOf(left));
                new PlainJvm(next, limits, isLate, restorer.backup, settings).run(next, results);
                left.removeIf(isLate.or(test -> results.containsKey(test.id())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run tests on a plain JVM", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while tests ran on a plain JVM", e);
        }
        return results;
    }

    private void run(List<SelectedTest> tests, Map<String, Result> results) throws IOException, InterruptedException {
        boolean hasTimedOut = !execute(tests);
        String log = folder.pathOf("plain-jvm.log");
        executions
                .ended()
                .forEach(execution -> results.put(execution.test.id(), new Result(Ending.FINISHED, execution, log)));
        if (wasStoppedByDeadline
                || (lastKind == PlainJvmMain.Kind.RESTART && !executions.ended().isEmpty())) {
            return;
        }
        boolean isDone = lastKind == PlainJvmMain.Kind.DONE || lastKind == PlainJvmMain.Kind.RESTART;
        Ending ending =
                isDone ? Ending.NOT_RUN : hasTimedOut ? Ending.TIMED_OUT : hasStarted ? Ending.EXITED : Ending.NOT_RUN;
        for (SelectedTest test : isDone ? executions.notEnded() : executions.inProgress()) {
            Execution execution = executions.of(test);
            execution.blocked = executions.blocked();
            results.put(test.id(), new Result(ending, execution, log));
        }
    }

    /** Returns false if a test has exceeded its time limit or its deadline. */
    private boolean execute(List<SelectedTest> tests) throws IOException, InterruptedException {
        Path task = Files.createTempFile("ariadne-task", null);
        Path events = Files.createTempFile("ariadne-events", null);
        Files.createDirectories(folder.folder());
        Process process = null;
        try (RandomAccessFile in = new RandomAccessFile(events.toFile(), "r")) {
            try (ObjectOutputStream out = new ObjectOutputStream(Files.newOutputStream(task))) {
                out.writeObject(new PlainJvmMain.Task(
                        Launchers.requestsFor(tests),
                        settings.setUpListeners,
                        settings.parameters,
                        BuildContext.forPlainJvm(),
                        BuildTool.gradleRoot().orElseGet(BuildTool::top).toString()));
            }
            process = ChildJvm.ofOrdinaryBuild(
                            PlainJvmMain.class.getName(),
                            List.of(task.toString(), events.toString(), backup.toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            folder.folder().resolve("plain-jvm.log").toFile()))
                    .start();
            process.getOutputStream().close();
            while (true) {
                boolean hasExited = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                readEvents(in);
                // A shutdown hook of a test may never end.
                Duration allowed =
                        lastKind == PlainJvmMain.Kind.DONE ? EXIT_TIME : hasStarted ? limit : limit.plus(START_TIME);
                List<SelectedTest> running =
                        executions.ended().isEmpty() ? tests.subList(0, 1) : executions.inProgress();
                wasStoppedByDeadline = !hasExited && running.stream().allMatch(isLate);
                if (hasExited || wasStoppedByDeadline || System.nanoTime() - lastProgress > allowed.toNanos()) {
                    return hasExited;
                }
            }
        } finally {
            if (process != null) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
            Files.delete(task);
            Files.delete(events);
        }
    }

    /** Passes the complete events in the file to {@link #executions}. */
    private void readEvents(RandomAccessFile in) throws IOException {
        while (in.length() - in.getFilePointer() >= Integer.BYTES) {
            byte[] bytes = new byte[in.readInt()];
            if (in.length() - in.getFilePointer() < bytes.length) {
                in.seek(in.getFilePointer() - Integer.BYTES);
                return;
            }
            in.readFully(bytes);
            try (ObjectInputStream event = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
                apply((PlainJvmMain.Event) event.readObject());
            } catch (ClassNotFoundException e) {
                throw new IOException(e);
            }
        }
    }

    private void apply(PlainJvmMain.Event event) {
        TestIdentifier node = event.node();
        Throwable failure = event.failure();
        if (event.kind() == PlainJvmMain.Kind.BLOCKED) {
            executions.noteBlocked(event.text());
            return;
        }
        lastKind = event.kind();
        hasStarted = true;
        switch (event.kind()) {
            case REGISTERED -> executions.dynamicTestRegistered(Objects.requireNonNull(node));
            case STARTED -> executions.executionStarted(Objects.requireNonNull(node));
            case SKIPPED -> executions.executionSkipped(Objects.requireNonNull(node), event.text());
            case FINISHED ->
                executions.executionFinished(
                        Objects.requireNonNull(node),
                        failure == null ? TestExecutionResult.successful() : TestExecutionResult.failed(failure));
            case BLOCKED, RESTART, DONE -> {}
        }
    }
}
