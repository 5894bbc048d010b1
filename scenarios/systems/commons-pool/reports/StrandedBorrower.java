import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.EventRequest;
import java.time.Duration;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;

/** Runs {@link Program} in a second JVM, and delays one thread with a breakpoint. The argument is that breakpoint's line in GenericObjectPool. */
public class StrandedBorrower {
    /** One thread invalidates the only object of a pool while another thread tries to borrow it. */
    public static class Program {
        public static void main(String[] arguments) throws Exception {
            GenericObjectPool<Object> pool = new GenericObjectPool<>(new BasePooledObjectFactory<>() {
                @Override
                public Object create() {
                    return new Object();
                }

                @Override
                public PooledObject<Object> wrap(Object object) {
                    return new DefaultPooledObject<>(object);
                }
            });
            pool.setMaxTotal(1);
            Object only = pool.borrowObject();
            new Thread(() -> borrow(pool)).start();
            Thread.sleep(1_000);
            pool.invalidateObject(only);
        }

        private static void borrow(GenericObjectPool<Object> pool) {
            try {
                pool.borrowObject(Duration.ofSeconds(10));
                System.out.println("The borrower got an object.");
            } catch (Exception e) {
                System.out.println("With " + pool.getNumActive() + " active objects: " + e);
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        var connector = Bootstrap.virtualMachineManager().defaultConnector();
        var settings = connector.defaultArguments();
        settings.get("main").setValue(Program.class.getName());
        settings.get("options").setValue("-cp " + System.getProperty("java.class.path"));
        VirtualMachine jvm = connector.launch(settings);
        var loading = jvm.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter(GenericObjectPool.class.getName());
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
