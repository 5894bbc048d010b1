import java.net.Socket;
import java.net.SocketException;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;

/** Sends a byte on each of 20 forwarded connections whose channels the server rejects. The log shows the bug. */
public class RejectedForward {
    private static final String HOST = "127.0.0.1";

    public static void main(String[] arguments) throws Exception {
        try (SshServer server = SshServer.setUpDefaultServer(); SshClient client = SshClient.setUpDefaultClient()) {
            server.setHost(HOST);
            server.setKeyPairProvider(new SimpleGeneratorHostKeyProvider());
            server.setPasswordAuthenticator((user, password, session) -> true);
            server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
            server.start();
            client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
            client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
            client.start();
            ClientSession session = client.connect("user", HOST, server.getPort()).verify(10_000).getSession();
            session.addPasswordIdentity("password");
            session.auth().verify(10_000);
            var target = new SshdSocketAddress(HOST, server.getPort());
            int port = session.startLocalPortForwarding(new SshdSocketAddress(HOST, 0), target).getPort();
            for (int i = 0; i < 20; i++) {
                try (Socket socket = new Socket(HOST, port)) {
                    socket.setSoTimeout(5_000);
                    socket.getOutputStream().write(1);
                    System.out.println("read: " + socket.getInputStream().read());
                } catch (SocketException e) {
                    System.out.println(e);
                }
            }
        }
    }
}
