package searching;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.ExceptionEvent;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that {@code -Dsim.stopAt} halts a replay for a debugger, as {@code docs/debugging.md} describes. */
@Tag("live")
@Timeout(300)
@Tag("rotated")
class StopAtTest {
    private final Launches launches = new Launches(Samples.class);

    @Test
    void debugger_finds_the_line_of_a_program_that_logs_a_text() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Future<List<String>> failures = CompletableFuture.supplyAsync(
                () -> launches.failures("logs", "seed=1", "stopAt=step 2", "debugPort=" + port));
        VirtualMachine jvm = attach(port, failures);
        try {
            Event event;
            do {
                event = jvm.eventQueue().remove().eventIterator().next();
            } while (!(event instanceof ExceptionEvent));
            assertThat(((ExceptionEvent) event).thread().frames())
                    .extracting(frame -> frame.location().method().name())
                    .contains("halt", "secondStep");
        } finally {
            jvm.dispose();
        }
        assertThat(failures.get()).isEmpty();
    }

    @Test
    void event_that_never_happens_is_an_error() {
        assertThat(launches.failures("logs", "seed=1", "stopAt=step 3"))
                .singleElement()
                .asString()
                .startsWith("-Dsim.stopAt: the replay did not halt.");
    }

    private static VirtualMachine attach(int port, Future<List<String>> failures) throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        Objects.requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
        while (!failures.isDone()) {
            try {
                return connector.attach(arguments);
            } catch (ConnectException notYet) {
                Thread.sleep(200);
            }
        }
        throw new AssertionError("the test ended without a halt: " + failures.get());
    }

    /** The class has no condition, because the debugged JVM does not receive the parameters of {@link Launches}. */
    @Tag("live")
    static class Samples {
        @SimTest(seeds = 1)
        void logs(Sim sim) {
            sim.server("shop", Steps.class);
            sim.runFor(Duration.ofMillis(30));
        }
    }

    public static final class Steps {
        private Steps() {}

        public static void main(String[] arguments) {
            System.out.println("step 1");
            secondStep();
        }

        private static void secondStep() {
            System.out.println("step 2");
        }
    }
}
