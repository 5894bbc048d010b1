package examples;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kafka.Kafka;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

class KafkaTest {
    private static final String CONFIG = """
            process.roles=broker,controller
            node.id=%d
            controller.quorum.voters=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
            controller.quorum.election.timeout.ms=100
            controller.listener.names=CONTROLLER
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            log.dirs=/data
            log.cleaner.dedupe.buffer.size=2097152
            log.index.size.max.bytes=65536
            default.replication.factor=3
            min.insync.replicas=2
            offsets.topic.num.partitions=1
            """;

    @SimTest(seeds = 1, hangSeconds = 300)
    void acknowledged_records_survive_a_broker_crash(Sim sim) {
        Cluster kafka = sim.cluster("kafka", 3, Kafka.class, "/server.properties")
                .forEach(node -> node.machine().write("/server.properties", CONFIG.formatted(node.index())))
                .setup(StorageTool.class, "format", "-t", "ZXhhbXBsZS1jbHVzdGVyMQ", "-c", "/server.properties")
                .readyOnLog("Kafka Server started")
                .mustStayUp();
        String brokers = kafka.addresses(9092);
        List<Integer> values = IntStream.range(0, 30).boxed().toList();

        sim.client("producer", client -> {
            Map<String, Object> config = Map.of("bootstrap.servers", brokers, "acks", "all");
            try (var producer = new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer())) {
                for (int value : values) {
                    client.retry(() -> producer.send(new ProducerRecord<>("topic", value)).get());
                    if (value == 10) {
                        kafka.machine(1).kill();
                    } else if (value == 20) {
                        kafka.machine(1).start();
                    }
                }
            }
        });
        sim.run();

        assertThat(sim.call(() -> consume(brokers, values.size()))).containsAll(values);
    }

    private static Set<Integer> consume(String brokers, int expected) {
        Map<String, Object> config = Map.of("bootstrap.servers", brokers, "group.id", "g", "auto.offset.reset", "earliest");
        Set<Integer> values = new TreeSet<>();
        try (var consumer = new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(List.of("topic"));
            for (int polls = 0; polls < 60 && values.size() < expected; polls++) {
                consumer.poll(ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }
}
