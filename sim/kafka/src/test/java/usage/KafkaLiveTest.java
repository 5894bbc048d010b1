package usage;

import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.nemesis.Faults;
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
import org.junit.jupiter.api.Tag;

/** Runs real brokers. The class is outside Ariadne's packages, so that machines load it as they load a user's test. */
@Tag("live")
class KafkaLiveTest {
    private static final List<Integer> VALUES = IntStream.range(0, 20).boxed().toList();

    @SimTest(seeds = 1, hangSeconds = 300)
    void one_broker_keeps_its_topics_and_acknowledged_records_after_a_power_loss(Sim sim) {
        Kafka kafka = Kafka.on(sim, "kafka").topic("numbers", 3);
        sim.client("producer", client -> {
            try (var producer = producer(kafka)) {
                assertThat(producer.partitionsFor("numbers")).hasSize(3);
                for (int value : VALUES) {
                    producer.send(new ProducerRecord<>("numbers", value, value)).get();
                }
            }
        });
        sim.run();

        kafka.broker(1).powerOff();
        kafka.broker(1).start();

        assertThat(sim.call(() -> consume(kafka))).containsAll(VALUES);
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void three_brokers_replicate_records_under_faults(Sim sim) {
        Kafka kafka = Kafka.on(sim, "kafka", 3).topic("numbers");
        sim.client("producer", client -> {
            try (var producer = producer(kafka)) {
                client.retry(() -> assertThat(producer.partitionsFor("numbers").get(0).replicas()).hasSize(3));
                for (int value : VALUES) {
                    client.retry(() -> producer.send(new ProducerRecord<>("numbers", value)).get());
                }
            }
        });
        sim.run(Faults.of(PARTITION, PAUSE, RESET));

        kafka.broker(1).powerOff();

        assertThat(sim.call(() -> consume(kafka))).containsAll(VALUES);
    }

    private static KafkaProducer<Integer, Integer> producer(Kafka kafka) {
        Map<String, Object> config = Map.of("bootstrap.servers", kafka.bootstrapServers(), "acks", "all");
        return new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer());
    }

    private static Set<Integer> consume(Kafka kafka) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", kafka.bootstrapServers(), "group.id", "g", "auto.offset.reset", "earliest");
        Set<Integer> values = new TreeSet<>();
        try (var consumer = new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(List.of("numbers"));
            for (int polls = 0; polls < 60 && values.size() < VALUES.size(); polls++) {
                consumer.poll(ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }
}
