package org.apache.sshd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.KeyPairGenerator;
import java.util.SplittableRandom;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;

/** Each operation controls both ends of a tunnel: the caller's socket and the target's socket. */
class LocalPortForwardingTest {
    private static final String HOST = "127.0.0.1";
    private static final int TIMEOUT_MILLIS = 120_000;

    @SimTest(strict = true)
    void bytes_sent_before_a_close_arrive(Sim sim) {
        run(sim, (caller, listener, random) -> {
            byte[] data = new byte[random.nextInt(4) == 0 ? 10_000 : 20];
            random.nextBytes(data);
            boolean uploads = random.nextBoolean();
            if (uploads) sendAndClose(caller, data, random);
            try (Socket target = accept(listener)) {
                if (uploads) {
                    assertThat(target.getInputStream().readAllBytes())
                            .as("uploaded bytes")
                            .hasSameSizeAs(data)
                            .isEqualTo(data);
                } else {
                    sendAndClose(target, data, random);
                    assertThat(caller.getInputStream().readAllBytes())
                            .as("downloaded bytes")
                            .hasSameSizeAs(data)
                            .isEqualTo(data);
                }
            }
        });
    }

    @SimTest(strict = true)
    void aborting_one_end_closes_the_other_end(Sim sim) {
        run(sim, (caller, listener, random) -> {
            try (Socket target = accept(listener)) {
                if (random.nextInt(4) != 0) {
                    caller.getOutputStream().write(1);
                    target.getOutputStream().write(2);
                    assertThat(target.getInputStream().read()).as("request").isEqualTo(1);
                    assertThat(caller.getInputStream().read()).as("greeting").isEqualTo(2);
                }
                if (random.nextBoolean()) caller.getOutputStream().write(new byte[random.nextInt(6000)]);
                if (random.nextBoolean()) target.getOutputStream().write(new byte[random.nextInt(6000)]);
                Socket aborted = random.nextBoolean() ? caller : target;
                aborted.setSoLinger(random.nextBoolean(), 0);
                aborted.close();
                if (aborted == caller)
                    assertThat(ends(target))
                            .as("the target's connection ends after the caller aborts")
                            .isTrue();
                else
                    assertThat(ends(caller))
                            .as("the caller's connection ends after the target aborts")
                            .isTrue();
            }
        });
    }

    private interface Scenario {
        void run(Socket caller, ServerSocket listener, SplittableRandom random) throws Exception;
    }

    private static void run(Sim sim, Scenario scenario) {
        // TcpipServerChannel has a known race between EOF and close.
        sim.ignoreViolation("ChannelToPortHandler.handleEof()");
        sim.workload("app", () -> {
                    ClientSession session = connect();
                    return id -> {
                        try (ServerSocket listener = new ServerSocket(0)) {
                            SshdSocketAddress local = session.startLocalPortForwarding(
                                    new SshdSocketAddress(HOST, 0),
                                    new SshdSocketAddress(HOST, listener.getLocalPort()));
                            try (Socket caller = new Socket(HOST, local.getPort())) {
                                caller.setSoTimeout(TIMEOUT_MILLIS);
                                scenario.run(caller, listener, new SplittableRandom(id.hashCode()));
                            } finally {
                                session.stopLocalPortForwarding(local);
                            }
                        }
                        assertThat(session.isOpen())
                                .as("the session outlives its tunnels")
                                .isTrue();
                    };
                })
                .threads(1);
        sim.run();
    }

    private static void sendAndClose(Socket socket, byte[] data, SplittableRandom random) throws Exception {
        socket.setTcpNoDelay(true);
        for (int offset = 0; offset < data.length; offset += data.length / 4) {
            if (random.nextBoolean()) Thread.sleep(1);
            socket.getOutputStream().write(data, offset, data.length / 4);
        }
        socket.close();
    }

    private static boolean ends(Socket socket) throws IOException {
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (SocketTimeoutException | SocketException e) {
            return e instanceof SocketException;
        }
    }

    private static Socket accept(ServerSocket listener) throws IOException {
        listener.setSoTimeout(TIMEOUT_MILLIS);
        Socket socket = listener.accept();
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private static ClientSession connect() throws Exception {
        SshServer server = SshServer.setUpDefaultServer();
        server.setKeyPairProvider(
                KeyPairProvider.wrap(KeyPairGenerator.getInstance("EC").generateKeyPair()));
        server.setPasswordAuthenticator((user, password, session) -> true);
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        CoreModuleProperties.WINDOW_SIZE.set(server, 4096L);
        CoreModuleProperties.TCP_NODELAY.set(server, true);
        server.start();
        SshClient client = SshClient.setUpDefaultClient();
        CoreModuleProperties.WINDOW_SIZE.set(client, 4096L);
        CoreModuleProperties.TCP_NODELAY.set(client, true);
        client.addPasswordIdentity("password");
        client.start();
        ClientSession session = client.connect("user", HOST, server.getPort())
                .verify(TIMEOUT_MILLIS)
                .getSession();
        session.auth().verify(TIMEOUT_MILLIS);
        return session;
    }
}
