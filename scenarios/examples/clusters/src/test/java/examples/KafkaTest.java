package examples;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

class KafkaTest {
    @SimTest(seeds = 1, hangSeconds = 300)
    void acknowledged_records_survive_a_broker_crash(Sim sim) {
        Kafka kafka = Kafka.on(sim, "kafka", 3).topic("topic");
        kafka.brokers().forEach(broker -> broker.mustStayUp());
        String brokers = kafka.bootstrapServers();
        List<Integer> values = IntStream.range(0, 30).boxed().toList();

        sim.client("producer", client -> {
            Map<String, Object> config = Map.of("bootstrap.servers", brokers, "acks", "all");
            try (var producer = new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer())) {
                for (int value : values) {
                    client.retry(() ->
                            producer.send(new ProducerRecord<>("topic", value)).get());
                    if (value == 10) {
                        kafka.broker(1).kill();
                    } else if (value == 20) {
                        kafka.broker(1).start();
                    }
                }
            }
        });
        sim.run();

        assertThat(sim.call(() -> consume(brokers, values.size()))).containsAll(values);
    }

    private static Set<Integer> consume(String brokers, int expected) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", brokers, "group.id", "g", "auto.offset.reset", "earliest");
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
