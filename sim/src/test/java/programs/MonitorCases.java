package programs;

import static programs.Cases.tell;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Objects;
import java.util.Vector;
import java.util.stream.IntStream;

/** Makes threads contend in synchronized JDK classes, most of which are loaded before the agent starts. */
@SuppressWarnings({"JdkObsolete", "ThreadPriorityCheck"}) // these APIs are under test
public final class MonitorCases {
    private static final int THREADS = 3;
    private static final int TIMES = 10;

    private MonitorCases() {}

    public static void main(String[] arguments) throws Exception {
        StringBuffer text = new StringBuffer();
        tell("text", () -> {
            together(() -> text.append(new Slow()));
            return text.length();
        });
        Hashtable<Object, Integer> table = new Hashtable<>();
        tell("table", () -> {
            together(() -> table.merge(new Slow(), 1, Integer::sum));
            return table.values();
        });
        tell("streams, one in the other", MonitorCases::streams);
        tell("piped", MonitorCases::pipe);
        tell("many behind a slow one", MonitorCases::behind);
        Method annotated = MonitorCases.class.getDeclaredMethod("behind");
        tell("annotations", () -> {
            together(() -> Objects.requireNonNull(annotated.getAnnotation(Marked.class)));
            return annotated.getAnnotation(Marked.class).value();
        });
        tell("list", () -> isLocked(Collections.synchronizedList(new ArrayList<>())));
        tell("vector", () -> isLocked(new Vector<>()));
    }

    /** The JDK initializes this class while it holds the monitor of the annotated method. */
    enum SlowConstant {
        ONLY;

        static {
            pause();
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Marked {
        SlowConstant value();
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Runs the same step repeatedly on several threads. */
    private static void together(Step step) throws InterruptedException {
        List<Thread> threads = IntStream.range(0, THREADS)
                .mapToObj(i -> new Thread(() -> {
                    for (int k = 0; k < TIMES; k++) {
                        try {
                            step.run();
                        } catch (IOException e) {
                            System.out.println(e);
                        }
                    }
                }))
                .toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** Runs threads that all have to wait for a monitor, and then hold it only briefly. */
    @Marked(SlowConstant.ONLY)
    private static int behind() throws InterruptedException {
        StringBuffer text = new StringBuffer();
        Thread slow = new Thread(() -> text.append(new Slow()));
        slow.start();
        Thread.sleep(0, 500_000);
        together(() -> text.append('x'));
        slow.join();
        return text.length();
    }

    private static void pause() {
        try {
            Thread.sleep(1);
        } catch (InterruptedException e) {
            System.out.println(e);
        }
    }

    /** Responds slowly to the calls that the JDK makes while it holds a monitor. */
    private static final class Slow {
        @Override
        public String toString() {
            pause();
            return "slow";
        }

        @Override
        public int hashCode() {
            pause();
            return 1;
        }

        @Override
        public boolean equals(Object other) {
            pause();
            return other instanceof Slow;
        }
    }

    private static int streams() throws InterruptedException, IOException {
        int[] written = {0};
        OutputStream slow = new OutputStream() {
            @Override
            public void write(int b) {
                int before = written[0];
                pause();
                written[0] = before + 1;
            }
        };
        DataOutputStream outer = new DataOutputStream(new BufferedOutputStream(slow, 2));
        together(() -> outer.write(new byte[] {1, 2, 3}, 0, 3));
        outer.flush();
        return written[0];
    }

    private static int pipe() throws IOException {
        PipedInputStream in = new PipedInputStream(3);
        PipedOutputStream out = new PipedOutputStream(in);
        new Thread(() -> {
                    try (out) {
                        for (int i = 0; i < 20; i++) {
                            out.write(i);
                        }
                    } catch (IOException e) {
                        System.out.println(e);
                    }
                })
                .start();
        int sum = 0;
        for (int b = in.read(); b >= 0; b = in.read()) {
            sum += b;
        }
        return sum;
    }

    /** Returns whether a collection stays unchanged while the program holds its monitor. */
    private static boolean isLocked(Collection<Integer> shared) throws InterruptedException {
        Thread other = new Thread(() -> IntStream.range(0, 300).forEach(i -> {
            shared.add(i);
            Thread.yield();
        }));
        other.start();
        boolean isLocked = true;
        for (int i = 0; i < 50; i++) {
            synchronized (shared) {
                int size = shared.size();
                Thread.yield();
                isLocked &= shared.size() == size;
            }
        }
        other.join();
        return isLocked;
    }
}
