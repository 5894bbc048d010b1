package existing;

import static existing.Examples.isOnMachine;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;

/** Ordinary tests that do not pass on a machine, so that their verdicts need a plain JVM. */
final class Undecided {
    private Undecided() {}

    private static void escape() throws IOException {
        if (isOnMachine()) {
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).dumpHeap("/absent/heap.hprof", true);
        }
    }

    static class Broken {
        private static int calls;

        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3})
        void fails_everywhere(int number) {
            assertThat(number).isOne();
        }

        @Test
        void fails_only_on_its_first_call() {
            assertThat(++calls).isGreaterThan(1);
        }

        @Test
        void connects_to_its_closed_server() throws IOException {
            ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            server.close();
            new Socket(server.getInetAddress(), server.getLocalPort()).close();
        }

        @Test
        void fails_after_an_escape() throws IOException {
            escape();
            throw new IllegalStateException("the regression");
        }

        @Test
        void is_skipped_only_on_a_machine() {
            assumeFalse(isOnMachine());
            fail("the hidden regression");
        }
    }

    static class BrokenCleanUp {
        @Test
        void passes() {}

        @AfterAll
        static void cleanUp() {
            fail("the clean-up fails");
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Unsuitable {
        private static boolean isPrepared;

        @Test
        void a_escapes_and_prepares() throws IOException {
            escape();
            isPrepared = true;
        }

        @Test
        void b_needs_the_preparation() {
            assertThat(isPrepared).isTrue();
        }

        @Test
        void c_sees_no_simulator() {
            assertThat(isOnMachine()).isFalse();
            assertThat(String.class.getModule().isOpen("java.lang", getClass().getModule()))
                    .isFalse();
        }
    }

    static class Simulated {
        @Test
        void passes() {}
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Endless {
        @Test
        void a_waits_everywhere() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @Test
        void b_waits_for_an_hour_after_an_escape() throws Exception {
            escape();
            assertThat(new CountDownLatch(1).await(1, TimeUnit.HOURS)).isFalse();
        }

        @Test
        @SuppressWarnings("SystemExitOutsideMain") // the bug of this example
        void c_exits() {
            System.exit(0);
        }
    }

    static class SometimesEndless {
        @Test
        void polls_forever_on_some_seeds() throws InterruptedException {
            boolean isLost = new Random().nextBoolean();
            while (isLost) {
                Thread.sleep(86_400_000);
            }
        }
    }

    static class Ticking {
        @Test
        void waits_forever_beside_a_timer() throws InterruptedException {
            while (true) {
                Thread.sleep(100);
            }
        }
    }

    /** All these tests pass on a machine. */
    static class OnlySimulated {
        @Test
        void passes_everywhere() {}

        @Test
        void fails_on_a_plain_jvm() {
            assertThat(isOnMachine()).isTrue();
        }

        @Test
        void waits_for_a_week() throws InterruptedException {
            assertThat(new CountDownLatch(1).await(7, TimeUnit.DAYS)).isFalse();
        }

        @Test
        void starts_a_program_on_a_plain_jvm() throws IOException {
            if (!isOnMachine()) {
                new ProcessBuilder("true").start();
            }
        }
    }

    static class EndlessOnPlainJvm {
        @Test
        void waits() throws InterruptedException {
            new CountDownLatch(isOnMachine() ? 0 : 1).await();
        }
    }

    static class Slow {
        @Test
        void outlasts_the_deadline() throws Exception {
            escape();
            Thread.sleep(16_000);
        }
    }

    static class FlakyAndBroken {
        @Test
        void fails_on_some_seeds_and_on_a_plain_jvm() {
            assertThat(isOnMachine() && new Random().nextBoolean()).isTrue();
        }
    }

    /** These tests fail on a machine before they use the network, so only a plain JVM shows what they need. */
    static class Outgoing {
        @Test
        void connects_to_a_real_server() throws IOException {
            assertThat(isOnMachine()).isFalse();
            new Socket(InetAddress.getLoopbackAddress(), Integer.getInteger("existing.port")).close();
        }

        @Test
        void connects_to_a_real_unix_socket() throws IOException {
            assertThat(isOnMachine()).isFalse();
            SocketChannel.open(UnixDomainSocketAddress.of("target/absent.sock")).close();
        }

        @Test
        void starts_a_program() throws IOException {
            assertThat(isOnMachine()).isFalse();
            new ProcessBuilder("true").start();
        }

        @Test
        void looks_for_docker() {
            assertThat(isOnMachine()).isFalse();
            DockerClientProviderStrategy.getFirstValidStrategy();
        }

        @Test
        void connects_to_its_own_server() throws IOException {
            assertThat(isOnMachine()).isFalse();
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                new Socket(server.getInetAddress(), server.getLocalPort()).close();
            }
        }
    }
}
