package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledForJreRange(min = JRE.JAVA_21)
class VirtualThreadsTest {
    /** Small programs, selected by the first argument. */
    @SuppressWarnings("try") // see Loom.Scope
    public static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws Exception {
            switch (arguments[0]) {
                case "race" -> race();
                case "deadlock" -> deadlock();
                case "latch" -> Loom.executor().submit(Program::awaitForever).get();
                case "ignored" ->
                    Loom.forkAndIgnore(() -> {
                        throw new AssertionError("wrong balance");
                    });
                default -> blockEverywhere();
            }
        }

        /** Two connection handlers both check that a seat is free, and then take it. */
        private static void race() throws Exception {
            ConcurrentHashMap<String, Integer> seats = new ConcurrentHashMap<>();
            ExecutorService executor = Loom.executor();
            List<Future<Boolean>> bookings = new ArrayList<>();
            try (ServerSocket server = new ServerSocket(7)) {
                for (int i = 0; i < 2; i++) {
                    bookings.add(executor.submit(() -> {
                        int customer = server.accept().getInputStream().read();
                        boolean isFree = !seats.containsKey("1A");
                        if (isFree) {
                            seats.put("1A", customer);
                        }
                        return isFree;
                    }));
                }
                for (int i = 0; i < 2; i++) {
                    new Socket(InetAddress.getLoopbackAddress(), 7)
                            .getOutputStream()
                            .write(i);
                }
                assertThat(bookings.get(0).get() && bookings.get(1).get())
                        .as("sold twice")
                        .isFalse();
            }
        }

        /** Two virtual threads take a monitor and a lock in opposite orders, while the process can still accept connections. */
        private static void deadlock() throws Exception {
            Object monitor = new Object();
            ReentrantLock lock = new ReentrantLock();
            ExecutorService executor = Loom.executor();
            Future<?> unusedFirst = executor.submit(() -> {
                synchronized (monitor) {
                    Thread.sleep(100);
                    lock.lock();
                    return null;
                }
            });
            Future<?> unusedSecond = executor.submit(() -> {
                lock.lock();
                Thread.sleep(100);
                synchronized (monitor) {
                    return null;
                }
            });
            new ServerSocket(7).accept();
        }

        private static Object awaitForever() throws InterruptedException {
            new CountDownLatch(1).await();
            return null;
        }

        /** Blocks the owners and subtasks of nested scopes in sockets and latches. */
        private static void blockEverywhere() throws Exception {
            Object value = Loom.newScopedValue();
            System.out.println("starts " + value.hashCode());
            ServerSocket server = new ServerSocket(7);
            Socket client = new Socket(InetAddress.getLoopbackAddress(), 7);
            Loom.where(
                    value,
                    "bound",
                    () -> all(
                            server::accept,
                            server::accept,
                            () -> all(client.getInputStream()::read, Program::awaitForever)));
        }

        private static Object all(Callable<?>... tasks) throws Exception {
            try (Loom.Scope scope = new Loom.Scope()) {
                for (Callable<?> task : tasks) {
                    scope.fork(task);
                }
                scope.join();
                return null;
            } finally {
                System.out.println("leaves the scope");
            }
        }
    }

    private static ProgramRun run(long seed, Class<?> program, String... arguments) {
        return ProgramRun.of(seed, JavaProgram.of(program), arguments);
    }

    private static String failure(long seed, String program) {
        return run(seed, Program.class, program).failure();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                VirtualThreads.class,
                SocketCases.class,
                ChannelCases.class,
                DatagramCases.class,
                AsynchronousCases.class
            })
    @Tag("live")
    void program_on_a_virtual_thread_behaves_as_on_a_real_jvm(Class<?> program) throws Exception {
        assertThat(run(7, Loom.class, program.getName()).output())
                .isEqualTo(RealJvm.output(Loom.class, program.getName()));
    }

    @Test
    void seed_has_the_same_hash_every_time() {
        List<String> hashes = LongStream.of(1, 2, 1, 2)
                .mapToObj(seed -> run(seed, VirtualThreads.class).hash())
                .toList();
        assertThat(hashes.subList(2, 4)).isEqualTo(hashes.subList(0, 2)).doesNotHaveDuplicates();
    }

    @Test
    void some_seeds_find_a_race_between_virtual_threads() {
        assertThat(LongStream.range(0, 60).mapToObj(seed -> failure(seed, "race")))
                .contains("")
                .anyMatch(failure -> failure.contains("sold twice"));
    }

    @Test
    void deadlock_report_names_unnamed_virtual_threads() {
        assertThat(failure(1, "deadlock"))
                .containsPattern("virtual-\\d+ \\S+ at \\S+ waits for the ReentrantLock held by virtual-\\d+");
    }

    @Test
    void report_of_a_blocked_process_shows_where_its_virtual_threads_wait() {
        assertThat(failure(1, "latch"))
                .contains("all threads are blocked")
                .containsPattern("virtual-\\d+ .*awaitForever");
    }

    @Test
    void failed_assertion_of_an_ignored_subtask_fails_the_run() {
        assertThat(failure(1, "ignored")).contains("wrong balance", "never retrieved");
    }

    @Test
    void kill_ends_virtual_threads_in_scopes_and_sockets_without_running_their_code() {
        List<String> printed = new ArrayList<>();
        Sim ended = Plays.pass(1, sim -> {
            Machine machine = sim.server("one", Program.class, "blocked").onPrint(printed::add);
            for (int i = 0; i < 3; i++) {
                sim.runFor(Duration.ofSeconds(1));
                machine.kill();
                machine.start();
            }
            sim.runFor(Duration.ofSeconds(1));
        });
        assertThat(ended.warnings()).isEmpty();
        assertThat(printed).hasSize(4).containsOnly(printed.get(0));
    }
}
