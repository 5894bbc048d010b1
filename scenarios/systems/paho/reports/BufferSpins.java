import java.lang.management.ManagementFactory;
import org.eclipse.paho.client.mqttv3.DisconnectedBufferOptions;
import org.eclipse.paho.client.mqttv3.IMqttDeliveryToken;
import org.eclipse.paho.client.mqttv3.MqttAsyncClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/** Publishes one message to the offline buffer, and connects. Needs a broker on port 1883. The argument is maxInflight. */
public class BufferSpins {
    public static void main(String[] arguments) throws Exception {
        MqttAsyncClient client = new MqttAsyncClient("tcp://127.0.0.1:1883", "app", new MemoryPersistence());
        DisconnectedBufferOptions buffer = new DisconnectedBufferOptions();
        buffer.setBufferEnabled(true);
        client.setBufferOpts(buffer);
        MqttConnectOptions options = new MqttConnectOptions();
        options.setMaxInflight(Integer.parseInt(arguments[0]));
        client.connect(options).waitForCompletion();
        client.disconnect().waitForCompletion();

        IMqttDeliveryToken delivery = client.publish("news", new byte[1], 1, false);
        client.connect(options).waitForCompletion();
        Thread.sleep(3000);
        System.out.println("Connected: " + client.isConnected() + ", delivered: " + delivery.isComplete());
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            for (StackTraceElement frame : stack) {
                if (frame.getMethodName().equals("publishBufferedMessage")) {
                    long cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
                    System.out.println("A thread has used " + cpuNanos / 1_000_000 + " ms of CPU time in " + frame);
                }
            }
        });
        System.exit(0);
    }
}
