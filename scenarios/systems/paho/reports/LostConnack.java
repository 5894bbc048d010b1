import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.eclipse.paho.client.mqttv3.MqttAsyncClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/** Acts as a broker that accepts the client, closes the connection, and does not respond to the next CONNECT. */
public class LostConnack {
    private static final byte[] CONNACK = {0x20, 2, 0, 0};

    public static void main(String[] arguments) throws Exception {
        ServerSocket broker = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        MqttAsyncClient client =
                new MqttAsyncClient("tcp://127.0.0.1:" + broker.getLocalPort(), "app", new MemoryPersistence());
        MqttConnectOptions options = new MqttConnectOptions();
        options.setAutomaticReconnect(true);
        options.setConnectionTimeout(2);
        options.setKeepAliveInterval(2);
        var connected = client.connect(options);
        try (Socket first = broker.accept()) {
            first.getInputStream().read(new byte[100]);
            first.getOutputStream().write(CONNACK);
            connected.waitForCompletion();
            Thread.sleep(500);
        }

        Socket silent = broker.accept();
        broker.setSoTimeout(60_000);
        try (silent) {
            broker.accept();
            System.out.println("The client has tried again.");
        } catch (SocketTimeoutException e) {
            System.out.println("No further attempt in 60 s. Connected: " + client.isConnected());
        }
        System.exit(0);
    }
}
