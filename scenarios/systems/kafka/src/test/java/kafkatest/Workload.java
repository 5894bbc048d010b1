package kafkatest;

import dev.ariadne.sim.harness.Client;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import kafkatest.History.Outcome;
import kafkatest.History.Sent;
import kafkatest.History.Transaction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The code of the clients. Each client chooses its own settings and operations at random. */
final class Workload {
    private final String bootstrapServers;
    private final History history;
    private final Errors errors;

    Workload(Sim sim, String bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
        history = new History(sim);
        errors = new Errors(sim);
    }

    /** Sends bursts of records to random partitions, without waiting for acknowledgements. */
    void produce(Client client) throws InterruptedException {
        Random random = new Random();
        boolean isIdempotent = random.nextBoolean();
        int recordBytes = oneOf(random, 20, 1_500, 3_000, 3_000);
        Map<String, Object> settings = producerSettings(random);
        settings.put("enable.idempotence", isIdempotent);
        print(settings, recordBytes);
        try (var producer = producer(settings)) {
            while (client.faultsAreActive()) {
                for (int count = 1 << random.nextInt(5); count > 0; count--) {
                    send(producer, history.send(client.name(), Partition.any(random), isIdempotent, null), recordBytes);
                }
                Thread.sleep(random.nextInt(600));
            }
        }
    }

    /** Runs transactions, and replaces the producer whenever it cannot continue. */
    void transact(Client client) throws InterruptedException {
        Random random = new Random();
        int workMillis = oneOf(random, 200, 500);
        Map<String, Object> settings = producerSettings(random);
        settings.put("transactional.id", client.name());
        settings.put("transaction.timeout.ms", oneOf(random, 300, 10_000));
        print(settings, 20);
        boolean hasFinished = false;
        while (!hasFinished) {
            try (var producer = producer(settings)) {
                String call = "initTransactions";
                try {
                    retryAfterTimeouts(producer::initTransactions);
                    call = "abortTransaction";
                    while (client.faultsAreActive()) {
                        runTransaction(client, producer, random, workMillis);
                    }
                    hasFinished = true;
                } catch (KafkaException | IllegalStateException e) {
                    errors.add(call, client.name(), e);
                    Thread.sleep(100);
                }
            }
        }
    }

    private void runTransaction(Client client, KafkaProducer<String, String> producer, Random random, int workMillis)
            throws InterruptedException {
        Transaction transaction = history.begin();
        String call = "send";
        try {
            producer.beginTransaction();
            System.out.println("begins transaction " + transaction.id);
            for (int steps = 1 + random.nextInt(4); steps > 0; steps--) {
                for (int count = 1 + random.nextInt(3); count > 0; count--) {
                    send(producer, history.send(client.name(), Partition.any(random), true, transaction), 20);
                }
                Thread.sleep(random.nextInt(workMillis));
            }
            if (random.nextInt(3) > 0) {
                call = "commitTransaction";
                System.out.println("commits transaction " + transaction.id);
                transaction.outcome = Outcome.INDETERMINATE;
                retryAfterTimeouts(producer::commitTransaction);
                transaction.outcome = Outcome.COMMITTED;
                return;
            }
        } catch (KafkaException e) {
            errors.add(call, client.name(), e);
        }
        System.out.println("aborts transaction " + transaction.id);
        retryAfterTimeouts(producer::abortTransaction);
        transaction.outcome = Outcome.ABORTED;
    }

    /** After a timeout, a transactional producer permits only the same call again. */
    private static void retryAfterTimeouts(Runnable call) throws InterruptedException {
        while (true) {
            try {
                call.run();
                return;
            } catch (TimeoutException e) {
                Thread.sleep(10);
            }
        }
    }

    private void send(KafkaProducer<String, String> producer, Sent sent, int bytes) {
        String id = Integer.toString(sent.id());
        String value = id + " ".repeat(bytes - id.length());
        Partition to = sent.partition();
        var unused = producer.send(new ProducerRecord<>(to.topic(), to.index(), null, value), (metadata, e) -> {
            if (e != null) {
                errors.add("send", sent.producer(), e);
            } else {
                history.acknowledge(sent, metadata.offset());
            }
        });
    }

    /** Follows all partitions while faults are active. */
    void consume(Client client) {
        try (var consumer = consumer("read_committed")) {
            while (client.faultsAreActive()) {
                poll(client, consumer);
            }
        }
    }

    /** Reads all partitions up to their high watermarks. A transaction that stays open blocks this client, which fails the run. */
    private void consumeAll(Client client) throws InterruptedException {
        try (var uncommitted = consumer("read_uncommitted");
                var consumer = consumer("read_committed")) {
            var ends = client.retryAndGet(() -> uncommitted.endOffsets(uncommitted.assignment()));
            for (var end : ends.entrySet()) {
                while (client.retryAndGet(() -> consumer.position(end.getKey())) < end.getValue()) {
                    poll(client, consumer);
                }
            }
        }
    }

    private KafkaConsumer<String, String> consumer(String isolationLevel) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("isolation.level", isolationLevel);
        settings.put("auto.offset.reset", "earliest");
        settings.put("request.timeout.ms", 3_000);
        settings.put("socket.connection.setup.timeout.ms", 1_000);
        settings.put("fetch.min.bytes", 1_000_000); // few large fetches are cheaper to simulate
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(Partition.ALL.stream()
                .map(partition -> new TopicPartition(partition.topic(), partition.index()))
                .toList());
        return consumer;
    }

    /** Sets the level of a feature, as {@code kafka-features.sh downgrade} does. */
    void downgrade(String feature, int level) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            FeatureUpdate update = new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
            admin.updateFeatures(Map.of(feature, update), new UpdateFeaturesOptions())
                    .all()
                    .get();
        }
        Thread.sleep(500); // the brokers apply the change asynchronously
    }

    private void poll(Client client, KafkaConsumer<String, String> consumer) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
            Partition partition = new Partition(record.topic(), record.partition());
            history.receive(
                    client.name(),
                    partition,
                    record.offset(),
                    Integer.parseInt(record.value().strip()));
        }
    }

    /** Reads all partitions once more, and runs the checks that need the final log. */
    void check(Sim sim) {
        sim.client("last-consumer", this::consumeAll);
        sim.run();
        history.check("last-consumer");
        errors.check();
    }

    /** Returns settings with short timeouts and small buffers, so that brief faults reach the code for long outages and heavy load. */
    private Map<String, Object> producerSettings(Random random) {
        int lingerMillis = oneOf(random, 0, 5, 50);
        int requestMillis = oneOf(random, 300, 1_000, 2_000);
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("acks", "all");
        settings.put("linger.ms", lingerMillis);
        settings.put("request.timeout.ms", requestMillis);
        settings.put("delivery.timeout.ms", lingerMillis + requestMillis * oneOf(random, 1, 1, 10));
        settings.put("socket.connection.setup.timeout.ms", requestMillis);
        settings.put("socket.connection.setup.timeout.max.ms", requestMillis);
        settings.put("max.block.ms", oneOf(random, 1_000, 10_000));
        settings.put("max.in.flight.requests.per.connection", oneOf(random, 1, 2, 5));
        settings.put("batch.size", 4_096);
        settings.put("send.buffer.bytes", oneOf(random, 2_048, 4_096, 131_072));
        return settings;
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static void print(Map<String, Object> settings, int recordBytes) {
        System.out.println("Records of " + recordBytes + " bytes, settings " + settings);
    }

    private static int oneOf(Random random, int... values) {
        return values[random.nextInt(values.length)];
    }
}
