package org.apache.sshd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyPairGenerator;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;

/** Runs an SSH server on port 2222, and a service on port 7000 that sends a greeting and then echoes its input. */
public final class Gateway {
    static final String GREETING = "hello\n";

    public static void main(String[] arguments) throws Exception {
        ServerSocket listener = new ServerSocket(7000);
        KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(256);
        SshServer server = SshServer.setUpDefaultServer();
        server.setPort(2222);
        server.setKeyPairProvider(KeyPairProvider.wrap(keys.generateKeyPair()));
        server.setPasswordAuthenticator((user, password, session) -> true);
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        CoreModuleProperties.WINDOW_SIZE.set(server, 32_768L);
        server.start();
        while (true) {
            Socket socket = listener.accept();
            new Thread(() -> {
                        try (socket) {
                            socket.setSoTimeout(8000);
                            socket.getOutputStream().write(GREETING.getBytes(UTF_8));
                            socket.getInputStream().transferTo(socket.getOutputStream());
                        } catch (IOException expected) {
                            // Clients may abandon their connections.
                        }
                    })
                    .start();
        }
    }
}
