package org.eclipse.paho;

import static dev.ariadne.sim.nemesis.FaultKind.BLACK_HOLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.time.Duration;
import java.util.Properties;
import org.eclipse.paho.client.mqttv3.DisconnectedBufferOptions;
import org.eclipse.paho.client.mqttv3.MqttAsyncClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

class BufferTest {
    @SimTest
    void messages_are_acknowledged(Sim sim) {
        sim.holdThreads(Duration.ZERO); // both releases also stop sending after a spurious wake-up
        sim.server("broker", Broker.class).readyOnPort(1883);
        sim.workload("app", () -> {
                    MqttAsyncClient mqtt = new MqttAsyncClient("tcp://broker:1883", "app", new MemoryPersistence());
                    DisconnectedBufferOptions buffer = new DisconnectedBufferOptions();
                    buffer.setBufferEnabled(true);
                    mqtt.setBufferOpts(buffer);
                    MqttConnectOptions options = new MqttConnectOptions();
                    options.setAutomaticReconnect(true);
                    options.setCleanSession(false);
                    mqtt.connect(options).waitForCompletion();
                    return id ->
                            mqtt.publish("news", id.getBytes(UTF_8), 1, false).waitForCompletion(200);
                })
                .threads(1);
        sim.run(Faults.usual().without(BLACK_HOLE)); // both releases wait forever for a lost CONNACK
    }

    public static final class Broker {
        public static void main(String[] arguments) throws Exception {
            Properties settings = new Properties();
            settings.setProperty("host", "broker");
            settings.setProperty("port", "1883");
            settings.setProperty("persistence_enabled", "false");
            settings.setProperty("telemetry_enabled", "false");
            new io.moquette.broker.Server().startServer(settings);
        }
    }
}
