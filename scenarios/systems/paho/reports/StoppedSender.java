import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.paho.client.mqttv3.IMqttDeliveryToken;
import org.eclipse.paho.client.mqttv3.MqttCallback;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.MqttMessage;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/** Acknowledges a message while the client is disconnected. Needs a broker on port 1883. The argument "control" skips that call. */
public class StoppedSender implements MqttCallback {
    private static final String BROKER = "tcp://127.0.0.1:1883";
    private final BlockingQueue<MqttMessage> messages = new LinkedBlockingQueue<>();

    public static void main(String[] arguments) throws Exception {
        StoppedSender callback = new StoppedSender();
        MqttClient client = new MqttClient(BROKER, "app", new MemoryPersistence());
        client.setCallback(callback);
        client.setManualAcks(true);
        client.setTimeToWait(5000);
        MqttConnectOptions options = new MqttConnectOptions();
        options.setAutomaticReconnect(true);
        options.setKeepAliveInterval(5);
        options.setConnectionTimeout(5);
        client.connect(options);
        client.subscribe("news", 1);
        client.publish("news", new byte[1], 1, false);
        MqttMessage message = callback.messages.take();

        // The broker closes the connection when another client connects with the same ID.
        new MqttClient(BROKER, "app", new MemoryPersistence()).connect();
        Thread.sleep(200);
        if (arguments.length == 0) {
            client.messageArrivedComplete(message.getId(), message.getQos());
        }

        Thread.sleep(30_000);
        System.out.println("Connected after 30 s: " + client.isConnected());
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            for (StackTraceElement frame : stack) {
                if (frame.getMethodName().equals("start")) {
                    System.out.println("The thread '" + thread.getName() + "' is in " + frame);
                }
            }
        });
        try {
            client.reconnect();
        } catch (MqttException e) {
            System.out.println("reconnect(): " + e);
        }
        System.exit(0);
    }

    @Override
    public void messageArrived(String topic, MqttMessage message) {
        messages.add(message);
    }

    @Override
    public void connectionLost(Throwable cause) {
        System.out.println("Connection lost");
    }

    @Override
    public void deliveryComplete(IMqttDeliveryToken token) {}
}
