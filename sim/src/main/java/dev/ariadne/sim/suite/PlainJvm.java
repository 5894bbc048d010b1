package dev.ariadne.sim.suite;

import java.util.Set;
import java.util.TreeSet;
import java.util.Comparator;
import java.util.Collections;
import dev.ariadne.sim.settings.Deadline;
import java.io.File;
import java.util.HashSet;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.Executions;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.run.ChildJvm;
import dev.ariadne.sim.run.OutputFolder;
import dev.ariadne.sim.story.Sentences;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Runs tests in a new JVM without the simulator. That JVM has the options, the properties and the files of the build, but reaches no real server and
 * changes no existing file outside the build folder.
 */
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

    /**
     * @param log the path of the JVM's output
     * @param changesFiles whether the fence has blocked a change of a real file
     */
    record Result(Ending ending, Execution execution, String log, boolean changesFiles) {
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
    private final Deadline deadline;
    private final Set<String> createdFiles;
    private final Set<String> blockedFiles = new HashSet<>();
    private long lastProgress = System.nanoTime();

    /** The real time that the current test may take. */
    private Duration limit;

    private boolean hasStarted;
    private PlainJvmMain.@Nullable Kind lastKind;

    private PlainJvm(List<SelectedTest> tests, Function<SelectedTest, Duration> limits, Deadline deadline, Set<String> createdFiles, SuiteSettings settings) {
        this.settings = settings;
        this.deadline = deadline;
        this.createdFiles = createdFiles;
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
     * A test that has not ended by the deadline has no result.
     *
     * @param limits returns the real time that a test may take
     */
    static Map<String, Result> run(
            List<SelectedTest> tests, Function<SelectedTest, Duration> limits, Deadline deadline, SuiteSettings settings) {
        Set<String> createdFiles = new TreeSet<>(Comparator.reverseOrder()); // a file precedes its folder
        try {
            return run(tests, limits, deadline, createdFiles, settings);
        } finally {
            // A folder stays if another process has added a file to it.
            createdFiles.stream().map(File::new).filter(PlainJvm::hasSameParent).forEach(File::delete);
        }
    }

    /** Returns false if a test has replaced a folder above a created file with a link, so that the path now leads to another file. */
    private static boolean hasSameParent(File file) {
        try {
            Path parent = Objects.requireNonNull(file.toPath().getParent());
            return parent.toRealPath().equals(parent);
        } catch (IOException e) {
            return false;
        }
    }

    private static Map<String, Result> run(
            List<SelectedTest> tests, Function<SelectedTest, Duration> limits, Deadline deadline, Set<String> createdFiles, SuiteSettings settings) {
        Map<String, Result> results = new HashMap<>();
        settings.progress.setPhase("on a plain JVM, which allows each test " + settings.hang.toSeconds() + " s");
        for (List<SelectedTest> left = tests;
                !left.isEmpty() && !deadline.hasPassed();
                left = left.stream()
                        .filter(test -> !results.containsKey(test.id()))
                        .toList()) {
            List<SelectedTest> next = settings.firstProcessOf(left);
            if (results.isEmpty()) {
                Progress.print("Ariadne runs " + Sentences.count(tests.size(), "test") + " on a plain JVM.");
            }
            try {
                new PlainJvm(next, limits, deadline, createdFiles, settings).run(next, results);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot run tests on a plain JVM", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while tests ran on a plain JVM", e);
            }
        }
        return results;
    }

    private void run(List<SelectedTest> tests, Map<String, Result> results) throws IOException, InterruptedException {
        boolean hasTimedOut = !execute(tests);
        executions
                .ended()
                .forEach(execution -> results.put(execution.test.id(), resultOf(Ending.FINISHED, execution)));
        if ((lastKind == PlainJvmMain.Kind.RESTART && executions.endedCount() > 0) || (hasTimedOut && deadline.hasPassed())) {
            return;
        }
        boolean isDone = lastKind == PlainJvmMain.Kind.DONE || lastKind == PlainJvmMain.Kind.RESTART;
        Ending ending =
                isDone ? Ending.NOT_RUN : hasTimedOut ? Ending.TIMED_OUT : hasStarted ? Ending.EXITED : Ending.NOT_RUN;
        for (SelectedTest test : isDone ? executions.notEnded() : executions.inProgress()) {
            Execution execution = executions.of(test);
            execution.blocked = executions.blocked();
            results.put(test.id(), resultOf(ending, execution));
        }
    }

    private Result resultOf(Ending ending, Execution execution) {
        return new Result(ending, execution, folder.pathOf("plain-jvm.log"), !Collections.disjoint(execution.blocked, blockedFiles));
    }

    /** Returns false if a test has exceeded its time limit, or the deadline has passed. */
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
                        List.copyOf(createdFiles)));
            }
            process = ChildJvm.ofOrdinaryBuild(
                            PlainJvmMain.class.getName(), List.of(task.toString(), events.toString()))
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
                if (hasExited || deadline.hasPassed() || System.nanoTime() - lastProgress > allowed.toNanos()) {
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
        } else if (event.kind() == PlainJvmMain.Kind.BLOCKED_FILE) {
            String target = "the real file " + event.text() + " for writing";
            blockedFiles.add(target);
            executions.noteBlocked(target);
            return;
        } else if (event.kind() == PlainJvmMain.Kind.CREATED_FILE) {
            createdFiles.add(event.text());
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
            case BLOCKED, BLOCKED_FILE, CREATED_FILE, RESTART, DONE -> {}
        }
        if (event.kind() == PlainJvmMain.Kind.FINISHED && PlainJvmMain.isGroup(Objects.requireNonNull(node))) {
            executions.forgetBlocked(blockedFiles);
        }
    }
}
