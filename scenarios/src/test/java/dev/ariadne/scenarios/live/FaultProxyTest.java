package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.ariadne.scenarios.live.ProxyLink.Quality;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the proxy between two nodes. The test listens as node 2 and connects as node 1. */
@Timeout(30)
@Tag("live")
class FaultProxyTest {
    private static final int SILENCE_MILLIS = 200;

    @TempDir
    Path directory;

    private ClusterFile file;
    private FaultProxy proxy;
    private ServerSocket second;

    @BeforeEach
    void listen() throws IOException {
        assumeThat(FaultProxy.isPossible()).as("loopback addresses for a proxy").isTrue();
        file = ClusterFile.readOrCreate(directory, 2, true, new SplittableRandom(1));
        proxy = new FaultProxy(file);
        second = new ServerSocket(file.place(2).peers().port(), 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        if (proxy != null) {
            proxy.close();
            second.close();
        }
    }

    @SuppressWarnings("AddressSelection") // an IP literal resolves to exactly one address
    private Socket call() throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(
                FaultProxy.host(1, 2), file.place(2).peers().port()));
        return socket;
    }

    @Test
    void forwards_data_in_both_directions_and_the_end_of_the_stream() throws IOException {
        try (Socket caller = call();
                Socket called = second.accept()) {
            caller.getOutputStream().write(1);
            assertThat(called.getInputStream().read()).isEqualTo(1);
            called.getOutputStream().write(2);
            assertThat(caller.getInputStream().read()).isEqualTo(2);
            caller.shutdownOutput();
            assertThat(called.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void source_address_is_the_proxy_address_of_the_caller() throws IOException {
        try (Socket caller = call();
                Socket called = second.accept()) {
            assertThat(called.getInetAddress().getHostAddress()).isEqualTo(FaultProxy.host(2, 1));
            assertThat(caller.isConnected()).isTrue();
        }
    }

    @Test
    void holds_one_direction_while_it_is_cut() throws IOException {
        try (Socket caller = call();
                Socket called = second.accept()) {
            proxy.wire(1, 2).set(Quality.CUT);
            caller.getOutputStream().write(1);
            called.getOutputStream().write(2);
            assertThat(caller.getInputStream().read()).as("the other direction").isEqualTo(2);
            called.setSoTimeout(SILENCE_MILLIS);
            assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            called.setSoTimeout(0);
            proxy.heal();
            assertThat(called.getInputStream().read()).isEqualTo(1);
        }
    }

    @Test
    void a_new_connection_waits_for_the_end_of_a_cut() throws IOException {
        proxy.wire(1, 2).set(Quality.CUT);
        try (Socket caller = call()) {
            caller.getOutputStream().write(1);
            second.setSoTimeout(SILENCE_MILLIS);
            assertThatThrownBy(second::accept).isInstanceOf(SocketTimeoutException.class);
            second.setSoTimeout(0);
            proxy.heal();
            try (Socket called = second.accept()) {
                assertThat(called.getInputStream().read()).isEqualTo(1);
            }
        }
    }

    @Test
    void applies_the_configured_delay_and_bandwidth_limit() throws IOException {
        try (Socket caller = call();
                Socket called = second.accept()) {
            proxy.wire(1, 2).set(new Quality(false, TimeUnit.MILLISECONDS.toNanos(300), 0));
            long begin = System.nanoTime();
            caller.getOutputStream().write(1);
            assertThat(called.getInputStream().read()).isEqualTo(1);
            assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(300));

            proxy.wire(1, 2).set(new Quality(false, 0, 10_000));
            begin = System.nanoTime();
            caller.getOutputStream().write(new byte[4_000]);
            assertThat(called.getInputStream().readNBytes(4_000)).hasSize(4_000);
            assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(400));
        }
    }

    @Test
    void closes_the_connection_if_the_target_is_not_listening() throws IOException {
        second.close();
        try (Socket caller = call()) {
            assertThat(caller.getInputStream().read()).isEqualTo(-1);
        }
    }
}
