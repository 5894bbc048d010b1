import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;

/**
 * Restarts a broker while an idempotent producer waits for two acknowledgements. With the argument {@code no-restart}, the broker keeps
 * running and the producer's requests time out instead. The program needs only kafka_2.13 and its dependencies on the class path.
 */
public final class KafkaDuplicates {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int PROXY_PORT = 19090;
    private static final int PROXIED_PORT = 19092;

    private static volatile boolean dropsResponses;

    public static void main(String[] arguments) throws Exception {
        KafkaConfig config = format(Files.createTempDirectory("duplicates"));
        KafkaRaftServer broker = start(config);
        startProxy();
        Map<String, Object> direct = Map.of("bootstrap.servers", "127.0.0.1:19091", "auto.offset.reset", "earliest");
        Map<String, Object> proxied = Map.of("bootstrap.servers", "127.0.0.1:" + PROXY_PORT);
        try (var producer = new KafkaProducer<>(proxied, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(direct, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("topic", 0)));
            List<String> received = new ArrayList<>();
            producer.send(new ProducerRecord<>("topic", "first")).get();

            dropsResponses = true;
            for (String value : List.of("a", "b")) {
                var unused = producer.send(new ProducerRecord<>("topic", value));
                readUpTo(value, consumer, received); // so that each record has its own batch
            }
            dropsResponses = false;
            if (!List.of(arguments).contains("no-restart")) {
                broker.shutdown();
                broker.awaitShutdown();
                start(config);
            }

            producer.flush();
            producer.send(new ProducerRecord<>("topic", "last")).get();
            readUpTo("last", consumer, received);
            System.out.println("The consumer received " + received);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void readUpTo(String value, KafkaConsumer<String, String> consumer, List<String> received) {
        while (!received.contains(value)) {
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> received.add(record.value()));
        }
    }

    private static void startProxy() throws IOException {
        ServerSocket listener = new ServerSocket(PROXY_PORT, 0, LOOPBACK);
        new Thread(() -> acceptConnections(listener)).start();
    }

    private static void acceptConnections(ServerSocket listener) {
        while (true) {
            try {
                relay(listener.accept());
            } catch (IOException e) {
                // The broker is down, and the producer will try again.
            }
        }
    }

    private static void relay(Socket client) throws IOException {
        try {
            Socket broker = new Socket(LOOPBACK, PROXIED_PORT);
            new Thread(() -> copy(client, broker, false)).start();
            new Thread(() -> copy(broker, client, true)).start();
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    /** Copies one direction of a connection. After it has dropped a response, it drops all later ones, as a stalled link does. */
    private static void copy(Socket from, Socket to, boolean isResponse) {
        byte[] buffer = new byte[65_536];
        boolean isStalled = false;
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                isStalled |= isResponse && dropsResponses;
                if (!isStalled) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException e) {
            // The other direction has closed the connection.
        }
    }

    private static KafkaRaftServer start(KafkaConfig config) {
        KafkaRaftServer server = new KafkaRaftServer(config, Time.SYSTEM);
        server.startup();
        return server;
    }

    private static KafkaConfig format(Path directory) throws IOException {
        Properties settings = new Properties();
        settings.put("node.id", "1");
        settings.put("process.roles", "broker,controller");
        settings.put(
                "listeners",
                "PLAINTEXT://127.0.0.1:19091,PROXIED://127.0.0.1:" + PROXIED_PORT + ",CONTROLLER://127.0.0.1:19093");
        settings.put("advertised.listeners", "PLAINTEXT://127.0.0.1:19091,PROXIED://127.0.0.1:" + PROXY_PORT);
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,PROXIED:PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("controller.quorum.voters", "1@127.0.0.1:19093");
        settings.put("log.dirs", directory.resolve("data").toString());
        Path file = directory.resolve("server.properties");
        try (Writer out = Files.newBufferedWriter(file)) {
            settings.store(out, null);
        }
        StorageTool.execute(new String[] {"format", "-t", "c2tpcHBlZC1tYXJrZXJzLg", "-c", file.toString()}, System.out);
        return KafkaConfig.fromProps(settings);
    }
}
