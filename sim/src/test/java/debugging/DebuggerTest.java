package debugging;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.ClassType;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.Value;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.ExceptionEvent;
import com.sun.jdi.event.StepEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.StepRequest;
import dev.ariadne.sim.debug.Halt;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import planted.SourceLines;
import searching.Launches;

/** Drives a debugger through JDI, as an IDE does. Each debugged run must end with the hash of a run that had no debugger. */
@Tag("nightly")
@Timeout(180)
class DebuggerTest {
    private static final String HASH = "Trace: .* (hash \\w{16})";
    private static final long LONGER_THAN_HANG_MILLIS = 2_500 * Samples.HANG_SECONDS;

    private static String report = "";

    @TempDir
    Path folder;

    @BeforeAll
    static void failWithoutDebugger() {
        report = new Launches(Samples.class).failures("loses_entries", "seed=1").get(0);
    }

    @Test
    void attached_debugger_stops_at_a_key_event_and_the_run_keeps_its_hash() throws Exception {
        String event = Launches.find("(a\\d+) \\(" + SourceLines.place(Ledger.class, "the write") + "\\)", report);
        try (var replay = new DebuggedProcess(
                folder, "loses_entries_in_a_hurry", DebuggedProcess.XRUN, "-Dsim.stopAt=" + event)) {
            VirtualMachine jvm = replay.attach();
            suspendThreadOnly(jvm.eventRequestManager().createExceptionRequest(prepared(jvm, Halt.class), true, true));
            jvm.resume();
            ThreadReference thread = next(jvm, ExceptionEvent.class).thread();
            assertThat(thread.name()).isEqualTo("main");
            assertThat(frame(thread, "book").location().lineNumber())
                    .isEqualTo(SourceLines.line(Ledger.class, "the write"));
            assertThat(local(thread, "book", "entry").toString()).contains("entry 30");
            assertThat(invoke(thread, local(thread, "book", "request"), "toString"))
                    .contains("30 EUR");
            Thread.sleep(LONGER_THAN_HANG_MILLIS);
            jvm.dispose();
            assertThat(replay.finish())
                    .contains("ended with the same hash", Launches.find(HASH, report))
                    .doesNotContain("differs");
        }
    }

    @Test
    void breakpoints_steps_and_invocations_do_not_change_the_run() throws Exception {
        try (var replay = new DebuggedProcess(folder, "loses_entries_in_a_hurry", DebuggedProcess.AGENTLIB)) {
            VirtualMachine jvm = replay.attach();
            int line = SourceLines.line(Ledger.class, "before the hashes");
            ReferenceType ledger = prepared(jvm, Ledger.class);
            suspendThreadOnly(jvm.eventRequestManager()
                    .createBreakpointRequest(ledger.locationsOfLine(line).get(0)));
            jvm.resume();
            // The first run and the traced run each book three requests.
            for (int hit = 0; hit < 6; hit++) {
                ThreadReference thread = next(jvm, BreakpointEvent.class).thread();
                assertThat(invoke(thread, local(thread, "book", "receipt"), "hashCode"))
                        .matches("\\d+");
                assertThat(invoke(thread, local(thread, "book", "request"), "toString"))
                        .contains(10 * (1 + hit % 3) + " EUR");
                Thread.sleep(hit == 0 ? LONGER_THAN_HANG_MILLIS : 0);
                StepRequest step = jvm.eventRequestManager()
                        .createStepRequest(thread, StepRequest.STEP_LINE, StepRequest.STEP_OVER);
                suspendThreadOnly(step);
                thread.resume();
                assertThat(next(jvm, StepEvent.class).location().lineNumber()).isEqualTo(line + 1);
                jvm.eventRequestManager().deleteEventRequest(step);
                if (hit == 5) {
                    jvm.eventRequestManager().deleteAllBreakpoints(); // runs that differ are followed by more runs
                }
                thread.resume();
            }
            assertThat(replay.finish()).contains(Launches.find(HASH, report)).doesNotContain("differs");
        }
    }

    @Test
    void second_jvm_stops_before_the_line_that_throws_in_the_thread_that_throws() throws Exception {
        try (var replay = new DebuggedProcess(
                folder, "throws_in_one_client", "-Dsim.stopAt=failure", "-Dsim.debugPort=" + freePort())) {
            VirtualMachine jvm = replay.attach();
            ThreadReference thread = next(jvm, ExceptionEvent.class).thread();
            StackFrame frame = thread.frame(Integer.parseInt(replay.await("'up (\\d+)'")));
            assertThat(frame.location().lineNumber()).isEqualTo(SourceLines.line(Samples.class, "the division"));
            assertThat(local(thread, "divide", "divisor")).hasToString("0");
            assertThat(local(thread, "divide", "dividend")).hasToString("2");
            jvm.dispose();
            assertThat(replay.finish()).contains("ended with the same hash", "ArithmeticException");
        }
    }

    @Test
    void value_that_a_debugger_changes_is_reported() throws Exception {
        try (var replay =
                new DebuggedProcess(folder, "loses_entries", "-Dsim.stopAt=failure", "-Dsim.debugPort=" + freePort())) {
            VirtualMachine jvm = replay.attach();
            StackFrame test = frame(next(jvm, ExceptionEvent.class).thread(), "loses_entries");
            assertThat(test.location().lineNumber()).isEqualTo(SourceLines.line(Samples.class, "the assertion"));
            test.setValue(test.visibleVariableByName("stored"), jvm.mirrorOf("entry 30"));
            jvm.dispose();
            assertThat(replay.finish())
                    .contains("-Dsim.stopAt changed the run of seed 1: its result is 'The run passed'");
        }
    }

    @Test
    void jdb_stops_in_the_copy_of_the_test_class_that_machines_run() throws Exception {
        try (var replay = new DebuggedProcess(folder, "throws_in_one_client", DebuggedProcess.AGENTLIB)) {
            Path output = folder.resolve("jdb");
            Process jdb = new ProcessBuilder(DebuggedProcess.tool("jdb"), "-attach", "127.0.0.1:" + replay.port())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try (Writer commands = jdb.outputWriter()) {
                awaitText(jdb, output, "main[1]");
                commands.append("stop at debugging.Samples:" + SourceLines.line(Samples.class, "the division")
                                + "\ncont\n")
                        .flush();
                awaitText(jdb, output, "debugging.Samples.divide()");
            } finally {
                jdb.destroyForcibly();
            }
            assertThat(output).content().contains("Breakpoint hit");
        }
    }

    private static void awaitText(Process writer, Path file, String text) throws Exception {
        while (writer.isAlive() && !Files.readString(file).contains(text)) {
            Thread.sleep(50);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    /** Lets a suspended JVM run until it has prepared a class, and leaves it suspended. */
    private static ReferenceType prepared(VirtualMachine jvm, Class<?> type) throws InterruptedException {
        ClassPrepareRequest request = jvm.eventRequestManager().createClassPrepareRequest();
        request.addClassFilter(type.getName());
        request.enable();
        ReferenceType prepared = next(jvm, ClassPrepareEvent.class).referenceType();
        request.disable();
        return prepared;
    }

    /** The JVM then looks idle instead of frozen, as if the thread hung. */
    private static void suspendThreadOnly(EventRequest request) {
        request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        request.enable();
    }

    private static <E extends Event> E next(VirtualMachine jvm, Class<E> kind) throws InterruptedException {
        while (true) {
            EventSet events = jvm.eventQueue().remove();
            for (Event event : events) {
                if (kind.isInstance(event)) {
                    return kind.cast(event);
                }
            }
            events.resume();
        }
    }

    private static StackFrame frame(ThreadReference thread, String method) throws Exception {
        return thread.frames().stream()
                .filter(frame -> frame.location().method().name().equals(method))
                .findFirst()
                .orElseThrow();
    }

    private static Value local(ThreadReference thread, String method, String name) throws Exception {
        StackFrame frame = frame(thread, method);
        return frame.getValue(frame.visibleVariableByName(name));
    }

    private static String invoke(ThreadReference thread, Value receiver, String method) throws Exception {
        ClassType type = (ClassType) receiver.type();
        return ((ObjectReference) receiver)
                .invokeMethod(
                        thread, type.methodsByName(method).get(0), List.of(), ObjectReference.INVOKE_SINGLE_THREADED)
                .toString();
    }
}
