import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.EventRequest;
import io.smallrye.mutiny.Multi;
import java.io.IOException;
import java.time.Duration;

/** Runs {@link Program} in a second JVM, and delays one thread with a breakpoint. The argument is its line in MultiWindowOnDurationOp. */
public class LostWindowFailure {
    /** Splits a failing stream into time windows. */
    public static class Program {
        public static void main(String[] arguments) {
            Multi<Object> items = Multi.createFrom().emitter(source -> source.fail(new IOException("the source failed")));
            Multi<Multi<Object>> windows = items.group().intoMultis().every(Duration.ofMillis(500));
            windows.subscribe().with(window -> {}, System.out::println, () -> System.out.println("The stream completed normally."));
            System.exit(0);
        }
    }

    public static void main(String[] arguments) throws Exception {
        var connector = Bootstrap.virtualMachineManager().defaultConnector();
        var settings = connector.defaultArguments();
        settings.get("main").setValue(Program.class.getName());
        settings.get("options").setValue("-cp " + System.getProperty("java.class.path"));
        VirtualMachine jvm = connector.launch(settings);
        var loading = jvm.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter("*.MultiWindowOnDurationOp$WindowTimeoutSubscriber");
        loading.enable();
        while (true) {
            EventSet events = jvm.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof ClassPrepareEvent loaded) {
                    var line = loaded.referenceType().locationsOfLine(Integer.parseInt(arguments[0]));
                    var breakpoint = jvm.eventRequestManager().createBreakpointRequest(line.get(0));
                    breakpoint.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
                    breakpoint.enable();
                } else if (event instanceof BreakpointEvent) {
                    Thread.sleep(2_000);
                } else if (event instanceof VMDisconnectEvent) {
                    jvm.process().getInputStream().transferTo(System.out);
                    return;
                }
            }
            events.resume();
        }
    }
}
