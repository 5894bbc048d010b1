package programs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Switch points and disk calls inside a program's own class loader never switch threads, and the switch points are cheap. */
class LoaderSwitchPointsTest {
    /** Reports whether another thread ran while the main thread passed switch points, inside a loader and after it. */
    public static final class Program {
        private static volatile int progress;
        private static int points;
        static int entries;

        private Program() {}

        private static class Inheriting extends ClassLoader {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                work("inside", 20);
                throw new ClassNotFoundException(name);
            }
        }

        private static final class Overriding extends Inheriting {
            @Override
            public synchronized Class<?> loadClass(String name) throws ClassNotFoundException {
                return findClass(name);
            }
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes
        public static void main(String[] arguments) {
            points = Integer.parseInt(arguments[1]);
            Thread other = new Thread(() -> {
                for (int i = 0; i < 10_000; i++) {
                    progress++;
                }
            });
            other.start();
            try {
                switch (arguments[0]) {
                    case "inheriting" -> new Inheriting().loadClass("Missing");
                    case "overriding" -> new Overriding().loadClass("Missing");
                    default -> work("outside", 20);
                }
            } catch (ClassNotFoundException expected) {
                points = 1_000;
                work("after", 0);
            }
        }

        private static void work(String place, int depth) {
            if (depth > 0) {
                work(place, depth - 1);
                return;
            }
            int before = progress;
            for (int i = 0; i < points; i++) {
                synchronized (Program.class) {
                    entries++;
                }
            }
            try {
                Files.writeString(Path.of(place), "the thread would usually wait for the disk", CREATE, SYNC);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            System.out.println(place + (progress == before ? " alone" : " interleaved"));
        }
    }

    private static List<String> run(String loader, int points) {
        return ProgramRun.of(Program.class, loader, "" + points).output();
    }

    @ParameterizedTest
    @ValueSource(strings = {"inheriting", "overriding"})
    void threads_switch_again_after_a_loader_has_thrown(String loader) {
        assertThat(run(loader, 1_000)).containsExactly("inside alone", "after interleaved");
    }

    @Test
    @Tag("live")
    void switch_point_inside_a_loader_is_cheap() {
        cpuTime("none");
        assertThat(cpuTime("inheriting"))
                .isLessThan(cpuTime("none").multipliedBy(3).plusMillis(300));
    }

    private static Duration cpuTime(String loader) {
        Duration before = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        assertThat(run(loader, 200_000)).isNotEmpty();
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().minus(before);
    }
}
