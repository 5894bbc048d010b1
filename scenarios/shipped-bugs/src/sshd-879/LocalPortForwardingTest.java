package org.apache.sshd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.Socket;
import java.util.Random;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.apache.sshd.core.CoreModuleProperties;

class LocalPortForwardingTest {
    private static final SshdSocketAddress ANY_PORT = new SshdSocketAddress("127.0.0.1", 0);
    private static final SshdSocketAddress ECHO = new SshdSocketAddress("127.0.0.1", 7000);
    private static final SshdSocketAddress CLOSED_PORT = new SshdSocketAddress("127.0.0.1", 7001);
    private static final int TIMEOUT_MILLIS = 5000;

    private ClientSession current;

    @SimTest(strict = true)
    void tunnels_of_one_session_deliver_all_bytes_in_order(Sim sim) {
        sim.server("gateway", Gateway.class).readyOnPort(2222);
        sim.workload("app", () -> {
                    SshClient client = startClient();
                    session(client);
                    return id -> forward(session(client), id);
                })
                .threads(2);
        sim.run();
    }

    @SimTest(strict = true)
    void forwarding_recovers_from_faults(Sim sim) {
        sim.server("gateway", Gateway.class).readyOnPort(2222);
        sim.workload("app", () -> {
                    SshClient client = startClient();
                    return id -> {
                        ClientSession session = session(client);
                        try {
                            forward(session, id);
                        } catch (IOException e) {
                            session.close(true);
                            throw e;
                        }
                    };
                })
                .threads(1);
        sim.run(Faults.usual().during(ofSeconds(10)));
    }

    private static void forward(ClientSession session, String id) throws Exception {
        Random random = new Random(id.hashCode());
        boolean reachable = random.nextInt(9) != 0;
        try {
            SshdSocketAddress local = session.startLocalPortForwarding(ANY_PORT, reachable ? ECHO : CLOSED_PORT);
            try (Socket socket = new Socket(local.getHostName(), local.getPort())) {
                socket.setSoTimeout(TIMEOUT_MILLIS);
                if (reachable) exchange(socket, id, random);
                else
                    assertThat(socket.getInputStream().read())
                            .as("read from an unreachable target")
                            .isEqualTo(-1);
            } finally {
                session.stopLocalPortForwarding(local);
            }
        } catch (IllegalStateException e) {
            if (session.isOpen()) throw e;
            throw new IOException("The session has closed: " + e.getMessage());
        }
    }

    private static void exchange(Socket socket, String id, Random random) throws Exception {
        String expected = Gateway.GREETING;
        for (int part = random.nextInt(6); part > 0; part--) {
            String text = (id + "/" + part + " ").repeat(random.nextInt(10) == 0 ? 1000 : 1);
            socket.getOutputStream().write(text.getBytes(UTF_8));
            expected += text;
            if (random.nextBoolean()) Thread.sleep(1);
        }
        // An abandoned connection must not affect the other tunnels.
        if (random.nextInt(10) == 0) return;
        boolean halfCloses = random.nextInt(7) == 0;
        if (halfCloses) socket.shutdownOutput();
        byte[] received = halfCloses
                ? socket.getInputStream().readAllBytes()
                : socket.getInputStream().readNBytes(expected.length());
        assertThat(expected)
                .as("the received bytes are a prefix of the sent bytes")
                .startsWith(new String(received, UTF_8));
        // The API does not guarantee a complete response after a half-close.
        if (!halfCloses && received.length < expected.length())
            throw new IOException("The tunnel closed before it delivered all bytes.");
    }

    private synchronized ClientSession session(SshClient client) throws IOException {
        if (current == null || !current.isOpen()) {
            current = client.connect("user", "gateway", 2222)
                    .verify(TIMEOUT_MILLIS)
                    .getSession();
            try {
                current.addPasswordIdentity("password");
                current.auth().verify(TIMEOUT_MILLIS);
            } catch (IOException | IllegalStateException e) {
                current.close(true);
                throw new IOException("Authentication failed: " + e);
            }
        }
        return current;
    }

    private static SshClient startClient() {
        SshClient client = SshClient.setUpDefaultClient();
        CoreModuleProperties.WINDOW_SIZE.set(client, 32_768L);
        client.start();
        return client;
    }
}
