import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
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
 * Starts a broker on the folders {@code disk/data} and {@code metadata}, prints a partition's end offset, and exits without a shutdown. With the
 * argument {@code write}, it first formats the folders and sends records. It needs only kafka_2.13 and its dependencies on the class path.
 */
public final class KafkaRecoveryTruncation {
    private static final Map<String, Object> CLIENT = Map.of("bootstrap.servers", "127.0.0.1:19091");

    public static void main(String[] arguments) throws Exception {
        boolean writes = List.of(arguments).contains("write");
        Properties settings = settings();
        if (writes) {
            format(settings);
        }
        new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM).startup();
        if (writes) {
            try (var producer = new KafkaProducer<>(CLIENT, new StringSerializer(), new StringSerializer())) {
                for (int i = 0; i < 1_000; i++) {
                    producer.send(new ProducerRecord<>("topic", "record " + i)).get();
                }
            }
        }
        try (var consumer = new KafkaConsumer<>(CLIENT, new StringDeserializer(), new StringDeserializer())) {
            System.out.println("End offset: " + consumer.endOffsets(List.of(new TopicPartition("topic", 0))));
        }
        Runtime.getRuntime().halt(0);
    }

    private static Properties settings() {
        Properties settings = new Properties();
        settings.put("node.id", "1");
        settings.put("process.roles", "broker,controller");
        settings.put("listeners", "PLAINTEXT://127.0.0.1:19091,CONTROLLER://127.0.0.1:19093");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("controller.quorum.voters", "1@127.0.0.1:19093");
        settings.put("log.dirs", "disk/data");
        settings.put("metadata.log.dir", "metadata");
        return settings;
    }

    private static void format(Properties settings) throws IOException {
        try (Writer out = Files.newBufferedWriter(Path.of("server.properties"))) {
            settings.store(out, null);
        }
        StorageTool.execute(
                new String[] {"format", "-t", "c2tpcHBlZC1tYXJrZXJzLg", "-c", "server.properties"}, System.out);
    }
}
