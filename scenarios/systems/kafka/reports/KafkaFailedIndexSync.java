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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;

/** Commits a transaction while one {@code msync} fails. It needs kafka_2.13 and its dependencies, and the library from the report. */
public final class KafkaFailedIndexSync {
    private static final String SERVERS = "127.0.0.1:19091";

    public static void main(String[] arguments) throws Exception {
        new KafkaRaftServer(format(Files.createTempDirectory("index-sync")), Time.SYSTEM).startup();
        Map<String, Object> settings = Map.of("bootstrap.servers", SERVERS, "transactional.id", "id");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(Map.of("bootstrap.servers", SERVERS))) {
            NewTopic topic = new NewTopic("topic", 1, (short) 1).configs(Map.of("flush.messages", "1"));
            admin.createTopics(List.of(topic)).all().get();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("topic", "value")).get();

            Files.writeString(Path.of("fail-next-msync"), "");
            producer.commitTransaction();
            Thread.sleep(90_000); // longer than the transaction timeout
            var transaction =
                    admin.describeTransactions(List.of("id")).description("id").get();
            System.out.println("90 s after the commit, the transaction has the state " + transaction.state());
        }
        Runtime.getRuntime().halt(0);
    }

    private static KafkaConfig format(Path directory) throws IOException {
        Properties settings = new Properties();
        settings.put("node.id", "1");
        settings.put("process.roles", "broker,controller");
        settings.put("listeners", "PLAINTEXT://" + SERVERS + ",CONTROLLER://127.0.0.1:19093");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("controller.quorum.voters", "1@127.0.0.1:19093");
        settings.put("log.dirs", directory.resolve("data").toString());
        settings.put("metadata.max.idle.interval.ms", "0"); // so that the metadata log does not get the failure
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        Path file = directory.resolve("server.properties");
        try (Writer out = Files.newBufferedWriter(file)) {
            settings.store(out, null);
        }
        StorageTool.execute(new String[] {"format", "-t", "c2tpcHBlZC1tYXJrZXJzLg", "-c", file.toString()}, System.out);
        return KafkaConfig.fromProps(settings);
    }
}
