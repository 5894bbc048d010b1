package dev.ariadne.sim.suite.verdict;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import dev.ariadne.sim.agent.install.FenceAgent;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.hook.file.RealFileBackup;
import dev.ariadne.sim.hook.net.RealServerFence;
import dev.ariadne.sim.junit.launch.Launchers;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** The main class of a {@link PlainJvm}. It executes tests without the simulator, and appends their events to a file. */
public final class PlainJvmMain implements TestExecutionListener {
    private static final int CAUSES_MAX = 10;

    /** The tests to execute, with the settings of the build. */
    record Task(
            List<Launchers.Request> requests,
            List<String> setUpListeners,
            Map<String, String> parameters,
            Map<String, String> properties,
            String project)
            implements Serializable {}

    enum Kind {
        REGISTERED,
        STARTED,
        SKIPPED,
        FINISHED,
        /** The fence has blocked a server or a program. */
        BLOCKED,
        /** The JVM ends, and the remaining tests need a new one. */
        RESTART,
        /** The JVM has executed all its tests. */
        DONE
    }

    record Event(
            Kind kind,
            @Nullable TestIdentifier node,
            String text,
            @Nullable Throwable failure) implements Serializable {}

    /** A copy of a test's exception that can be read without the test's classes. It prints in the same way as the original. */
    static final class Thrown extends AssertionError {
        private static final long serialVersionUID = 1;

        Thrown(Throwable original, int depth) {
            super(
                    original.toString(),
                    original.getCause() == null || depth == CAUSES_MAX
                            ? null
                            : new Thrown(original.getCause(), depth + 1));
            setStackTrace(original.getStackTrace());
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the message begins with the name of the original class
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    /** Unlike a channel, this stream stays open if a test interrupts its thread. */
    private final FileOutputStream events;

    private boolean hasBlocked;
    private boolean hasFinishedGroup;

    private PlainJvmMain(FileOutputStream events) {
        this.events = events;
    }

    /** The arguments are the file of the task, the file for the events, and the folder for the backup of real files. */
    public static void main(String[] arguments) {
        ProcessHandle.current().parent().ifPresent(parent -> {
            var unused = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
        try (ObjectInputStream in = new ObjectInputStream(new FileInputStream(arguments[0]));
                FileOutputStream out = new FileOutputStream(arguments[1])) {
            Task task = (Task) in.readObject();
            task.properties().forEach(System::setProperty);
            ClassLoader.getSystemClassLoader().setDefaultAssertionStatus(true); // as Surefire does
            FenceAgent.install();
            PlainJvmMain listener = new PlainJvmMain(out);
            RealServerFence.onBlocked(listener::blocked);
            RealFileBackup.start(Path.of(arguments[2]), Path.of(task.project()), outputs(Path.of(task.project())));
            Launchers.execute(task.requests(), task.setUpListeners(), task.parameters(), listener);
            listener.write(new Event(Kind.DONE, null, "", null));
        } catch (Throwable e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    /** Returns the build folders, the file that jqwik rewrites in every run, and the files of the kernel. */
    private static List<Path> outputs(Path project) {
        List<String> names = new ArrayList<>(List.of("target", ".jqwik-database", "/proc", "/sys", "/dev"));
        if (BuildTool.gradleRoot().isPresent() || BuildTool.current() == BuildTool.GRADLE) {
            names.add("build"); // other projects may keep sources there
        }
        return Stream.of(BuildTool.module(), project)
                .flatMap(base -> names.stream().map(base::resolve))
                .toList();
    }

    private synchronized void blocked(String target) {
        hasBlocked = true;
        write(new Event(Kind.BLOCKED, null, target, null));
    }

    @Override
    public void dynamicTestRegistered(TestIdentifier node) {
        write(new Event(Kind.REGISTERED, node, "", null));
    }

    @Override
    public synchronized void executionStarted(TestIdentifier node) {
        // A blocked server can spoil state that classes share, so the next class needs a new JVM.
        if (hasBlocked
                && hasFinishedGroup
                && node.getUniqueIdObject().getSegments().size() == 2) {
            write(new Event(Kind.RESTART, null, "", null));
            Runtime.getRuntime().halt(0);
        }
        write(new Event(Kind.STARTED, node, "", null));
    }

    @Override
    public void executionSkipped(TestIdentifier node, String reason) {
        write(new Event(Kind.SKIPPED, node, Objects.toString(reason, ""), null));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier node, TestExecutionResult result) {
        Throwable thrown = result.getThrowable().orElseGet(() -> new AssertionError("no exception was given"));
        hasFinishedGroup |= node.getUniqueIdObject().getSegments().size() == 2;
        switch (result.getStatus()) {
            case SUCCESSFUL -> write(new Event(Kind.FINISHED, node, "", null));
            case ABORTED -> executionSkipped(node, Objects.toString(thrown.getMessage(), ""));
            case FAILED -> write(new Event(Kind.FINISHED, node, "", new Thrown(thrown, 0)));
        }
    }

    /** Writes the length of the event's bytes, and then those bytes. */
    private synchronized void write(Event event) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(event);
            }
            events.write(Bytes.concat(Ints.toByteArray(bytes.size()), bytes.toByteArray()));
        } catch (IOException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1); // a lost event could hide a failure
        }
    }
}
