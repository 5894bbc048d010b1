package usage;

import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.nemesis.Faults;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;

/** Runs real brokers. The class is outside Ariadne's packages, so that machines load it as they load a user's test. */
@Tag("live")
class KafkaLiveTest {
    @SimTest(seeds = 1, hangSeconds = 300)
    void acknowledged_records_survive_a_power_loss(Sim sim) {
        Kafka kafka = Kafka.on(sim, "kafka").topic("orders", 2);
        sim.awaitReady();
        assertThat(tables(sim)).containsExactly("orders[]");
        sim.client("producer", () -> {
            try (var producer = producer(kafka.bootstrapServers())) {
                producer.send(new ProducerRecord<>("orders", 1, "key", "second"))
                        .get();
                producer.send(new ProducerRecord<>("orders", 0, "key", "first")).get();
                producer.send(new ProducerRecord<>("orders", 1, "key", null)).get();
            }
        });
        sim.run();
        List<String> before = tables(sim);
        assertThat(before).containsExactly("orders[{key=key, value=first}, {key=key, value=second}, {key=key}]");

        kafka.broker(1).powerOff();
        kafka.broker(1).start();

        assertThat(kafka.values("orders")).containsExactly("first", "second", null);
        assertThat(tables(sim)).isEqualTo(before);
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    @Tag("nightly")
    void three_brokers_keep_acknowledged_records_under_faults_and_after_a_failover(Sim sim) {
        Kafka kafka = Kafka.on(sim, "kafka", 3).topic("numbers");
        List<String> values = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
        AtomicInteger leader = new AtomicInteger();
        sim.client("producer", client -> {
            try (var producer = producer(kafka.bootstrapServers())) {
                assertThat(client.retryAndGet(
                                () -> producer.partitionsFor("numbers").get(0).replicas()))
                        .hasSize(3);
                for (String value : values) {
                    client.retry(() -> producer.send(new ProducerRecord<>("numbers", value))
                            .get());
                }
                leader.set(producer.partitionsFor("numbers").get(0).leader().id());
            }
        });
        sim.run(Faults.of(PARTITION, PAUSE).lasting(ofSeconds(1)));

        kafka.broker(leader.get()).powerOff();

        assertThat(kafka.values("numbers")).containsAll(values);
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    @Tag("rotated")
    void values_includes_the_records_behind_an_abandoned_transaction(Sim sim) {
        Kafka kafka = Kafka.on(sim, "kafka").topic("orders");
        sim.call(() -> {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    kafka.bootstrapServers(),
                    "transactional.id",
                    "old",
                    "transaction.timeout.ms",
                    5_000);
            var abandoned = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            abandoned.initTransactions();
            abandoned.beginTransaction();
            abandoned.send(new ProducerRecord<>("orders", "never committed")).get();
            try (var producer = producer(kafka.bootstrapServers())) {
                return producer.send(new ProducerRecord<>("orders", "acknowledged"))
                        .get();
            }
        });

        assertThat(kafka.values("orders")).containsExactly("acknowledged");
        assertThat(tables(sim)).containsExactly("orders[{value=acknowledged}]");
    }

    private static List<String> tables(Sim sim) {
        return Simulator.of(sim).effects().stores.get("kafka").tables().stream()
                .map(table -> table.name() + table.rows())
                .toList();
    }

    private static KafkaProducer<String, String> producer(String bootstrapServers) {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrapServers, "acks", "all");
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
