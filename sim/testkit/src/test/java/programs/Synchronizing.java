package programs;

import java.io.CharArrayWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Uses static state, and synchronized blocks and methods of its own and of the JDK. An exception must release its monitors. */
public final class Synchronizing {
    private static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();

    private Synchronizing() {}

    @SuppressWarnings("deprecation") // Observable has synchronized methods and is loaded after the agent
    public static void main(String[] arguments) {
        Synchronizing program = new Synchronizing();
        program.inMethod(new java.util.Observable().countObservers());
        program.inBlock(new CharArrayWriter().toString().length());
        List<Runnable> failing = List.of(() -> program.inMethod(-1), () -> program.inBlock(-1));
        for (Runnable call : failing) {
            try {
                call.run();
            } catch (IllegalArgumentException e) {
                if (Thread.holdsLock(program) || Thread.holdsLock(COUNTS)) {
                    throw new AssertionError("A monitor is still held", e);
                }
            }
        }
    }

    private synchronized void inMethod(int count) {
        store(count);
    }

    private void inBlock(int count) {
        synchronized (this) {
            synchronized (COUNTS) {
                store(count);
            }
        }
    }

    private static void store(int count) {
        if (count < 0) {
            throw new IllegalArgumentException();
        }
        COUNTS.put("count", count);
    }
}
