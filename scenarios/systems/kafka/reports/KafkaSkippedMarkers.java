import java.io.IOException;
import java.io.Writer;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;

/** Aborts a transaction while its partition has no leader. It needs only kafka_2.13 and its dependencies on the class path. */
public final class KafkaSkippedMarkers {
    private static final String SERVERS = "127.0.0.1:19091";

    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createTempDirectory("skipped-markers");
        KafkaConfig first = format(directory, 1);
        KafkaConfig second = format(directory, 2);
        start(first);
        Map<String, Object> settings = Map.of("bootstrap.servers", SERVERS, "transactional.id", "id");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(Map.of("bootstrap.servers", SERVERS))) {
            producer.initTransactions(); // Broker 1 is the only broker so far, so it becomes the coordinator.
            KafkaRaftServer leader = start(second);
            admin.createTopics(List.of(new NewTopic("topic", Map.of(0, List.of(2)))))
                    .all()
                    .get();

            producer.beginTransaction();
            producer.send(new ProducerRecord<>("topic", "aborted")).get();
            leader.shutdown();
            leader.awaitShutdown();
            producer.abortTransaction();
            start(second);

            producer.beginTransaction();
            producer.send(new ProducerRecord<>("topic", "committed"));
            producer.commitTransaction();
        }
        System.out.println("read_committed consumer received " + read());
        Runtime.getRuntime().halt(0);
    }

    private static List<String> read() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", SERVERS, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("topic", 0)));
            while (!values.contains("committed")) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    private static KafkaRaftServer start(KafkaConfig config) {
        KafkaRaftServer server = new KafkaRaftServer(config, Time.SYSTEM);
        server.startup();
        return server;
    }

    private static KafkaConfig format(Path directory, int id) throws IOException {
        Properties settings = new Properties();
        settings.put("node.id", Integer.toString(id));
        settings.put("process.roles", id == 1 ? "broker,controller" : "broker");
        settings.put("listeners", "PLAINTEXT://127.0.0.1:1909" + id + (id == 1 ? ",CONTROLLER://127.0.0.1:19093" : ""));
        settings.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("controller.quorum.voters", "1@127.0.0.1:19093");
        settings.put("log.dirs", directory.resolve("broker" + id).toString());
        settings.put("auto.create.topics.enable", "false");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        Path file = directory.resolve("server" + id + ".properties");
        try (Writer out = Files.newBufferedWriter(file)) {
            settings.store(out, null);
        }
        StorageTool.execute(new String[] {"format", "-t", "c2tpcHBlZC1tYXJrZXJzLg", "-c", file.toString()}, System.out);
        return KafkaConfig.fromProps(settings);
    }
}
