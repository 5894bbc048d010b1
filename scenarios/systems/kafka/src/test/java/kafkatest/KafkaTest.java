package kafkatest;

import static dev.ariadne.sim.nemesis.FaultKind.BAD_LINK;
import static dev.ariadne.sim.nemesis.FaultKind.CLOG;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH_IN_CALL;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH_IN_RECOVERY;
import static dev.ariadne.sim.nemesis.FaultKind.CUT_LINK;
import static dev.ariadne.sim.nemesis.FaultKind.DISK_FULL;
import static dev.ariadne.sim.nemesis.FaultKind.DISK_STALL;
import static dev.ariadne.sim.nemesis.FaultKind.NETWORK;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.READ_FAILURE;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.SHORT_TRANSFER;
import static dev.ariadne.sim.nemesis.FaultKind.SLOW_CPU;
import static dev.ariadne.sim.nemesis.FaultKind.SLOW_DISK;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static dev.ariadne.sim.nemesis.FaultKind.SYNC_FAILURE;
import static dev.ariadne.sim.nemesis.FaultKind.WRITE_FAILURE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.network.LinkQuality;

/** Runs the same workload and checks on clusters of different sizes. Small clusters are much cheaper to simulate. */
class KafkaTest {
    /** Faults that neither end a process nor lose data, so that even a partition with one replica must keep its records. */
    private static final Faults DELAYS = Faults.of(
                    PARTITION, CUT_LINK, CLOG, RESET, NETWORK, BAD_LINK, PAUSE, SLOW_CPU, DISK_STALL)
            .swarm()
            .every(ofMillis(600))
            .lasting(ofSeconds(2));

    @SimTest(seeds = 2, hangSeconds = 600)
    void records(Sim sim) {
        Kafka kafka = cluster(sim, 2, 1);
        kafka.brokers().forEach(Machine::mustStayUp);
        run(sim, kafka, 6, 0, DELAYS.during(ofSeconds(8)));
    }

    @SimTest(seeds = 2, hangSeconds = 600)
    void transactions(Sim sim) {
        Kafka kafka = cluster(sim, 1, 1);
        kafka.brokers().forEach(Machine::mustStayUp);
        run(sim, kafka, 0, 4, DELAYS.during(ofSeconds(15)));
    }

    /** A client abandons a stalled connection and retries on a new one, so its old requests arrive late. */
    @SimTest(seeds = 2, hangSeconds = 600)
    void stalled_connections(Sim sim) {
        Kafka kafka = cluster(sim, 1, 1);
        kafka.brokers().forEach(Machine::mustStayUp);
        Faults faults = Faults.of().plus("stall", Machine::stallConnections, Machine::resumeConnections);
        run(sim, kafka, 0, 4, faults.during(ofSeconds(15)).lasting(ofSeconds(3)).every(ofSeconds(1)));
    }

    /** A broker that syncs each record to a slow disk has many requests and timeouts in progress at once. */
    @SimTest(seeds = 2, hangSeconds = 600)
    void slow_disk(Sim sim) {
        Kafka kafka = cluster(sim, 1, 1).setting("log.flush.interval.messages", 1);
        kafka.brokers().forEach(Machine::mustStayUp);
        Faults faults = Faults.of(SLOW_DISK, SLOW_CPU);
        run(sim, kafka, 0, 4, faults.during(ofSeconds(15)).lasting(ofSeconds(5)).every(ofMillis(500)));
    }

    /** By default, Kafka relies on replicas instead of syncs, so only one of the three brokers may lose power. */
    @SimTest(seeds = 1, hangSeconds = 600)
    void failover(Sim sim) {
        Kafka kafka = cluster(sim, 3, 3);
        kafka.brokers().forEach(Machine::mustStayUp);
        Machine victim = kafka.broker((int) sim.pick("victim", 1, 3));
        Faults faults = Faults.of(PARTITION, RESET, PAUSE, STOP).plus(new PowerOff(victim));
        run(sim, kafka, 1, 1, faults.during(ofSeconds(10)).every(ofMillis(1_500)));
    }

    /** Brokers that sync each record must keep it through any crash. */
    @SimTest(seeds = 1, hangSeconds = 600)
    void crashes(Sim sim) {
        Kafka kafka = syncingCluster(sim);
        kafka.brokers().forEach(Machine::mustStayUp);
        Faults faults = Faults.of(CRASH, CRASH_IN_CALL, CRASH_IN_RECOVERY, POWER_LOSS, RESET, STOP);
        run(sim, kafka, 1, 2, faults.during(ofSeconds(10)).lasting(ofSeconds(1)).every(ofMillis(2_500)));
    }

    /** A broker exits when its only disk fails, and must start again once the disk works. */
    @SimTest(seeds = 1, hangSeconds = 600)
    void disk_errors(Sim sim) {
        Kafka kafka = syncingCluster(sim);
        sim.ignoreViolation("UnknownServerException"); // the response to an append during which a read fails
        Faults faults = Faults.of(WRITE_FAILURE, SYNC_FAILURE, READ_FAILURE, SHORT_TRANSFER, DISK_FULL);
        run(sim, kafka, 1, 2, faults.during(ofSeconds(10)).lasting(ofSeconds(1)).every(ofMillis(2_500)));
    }

    private static Kafka syncingCluster(Sim sim) {
        int brokers = sim.pick("replicated", 0, 1) == 1 ? 3 : 1;
        return cluster(sim, brokers, brokers).setting("log.flush.interval.messages", 1);
    }

    private static Kafka cluster(Sim sim, int brokers, int replicas) {
        sim.focusOn("kafka"); // the core of the broker
        Kafka kafka = Kafka.on(sim, "kafka", brokers)
                .setting("log.flush.interval.messages", Long.MAX_VALUE) // Kafka's default
                .setting("default.replication.factor", replicas)
                .setting("min.insync.replicas", replicas / 2 + 1)
                .setting("socket.receive.buffer.bytes", 1 << sim.pick("log2-receive-buffer", 12, 17))
                .setting("transaction.abort.timed.out.transaction.cleanup.interval.ms", 100)
                .setting("broker.heartbeat.interval.ms", 500)
                .setting("broker.session.timeout.ms", brokers > replicas ? 9_000 : 1_500);
        kafka.brokers().forEach(broker -> broker.limitBusyLoops(50));
        Partition.TOPICS.forEach(topic -> kafka.topic(topic, Partition.PER_TOPIC));
        return kafka;
    }

    /** Gives a producer a slow link to one of the brokers, so that its records queue up as they do under heavy load. */
    private static void limitBandwidth(Sim sim, Machine producer, Kafka kafka) {
        Machine broker = kafka.broker((int)
                sim.pick(producer.name() + ".slow-link", 1, kafka.brokers().size()));
        long bytesPerSecond = 10_000 * sim.pick(producer.name() + ".bandwidth", 1, 3);
        sim.network().quality(producer.id(), broker.id(), LinkQuality.GOOD.withBandwidth(bytesPerSecond, 0));
    }

    private static void run(Sim sim, Kafka kafka, int producers, int transactionalProducers, Faults faults) {
        if (!Boolean.getBoolean("strict")) {
            // KAFKA-20785: a commit after the transaction timeout gets this error, and the following abort repeats it.
            sim.ignoreViolation("InvalidTxnStateException from commitTransaction");
            sim.ignoreViolation("InvalidTxnStateException from abortTransaction");
        }
        Workload workload = new Workload(sim, kafka.bootstrapServers());
        Integer transactionVersion = Integer.getInteger("transaction.version");
        if (transactionVersion != null) {
            sim.client("admin", () -> workload.downgrade("transaction.version", transactionVersion));
            sim.run();
        }
        for (int i = 1; i <= producers; i++) {
            Machine producer = sim.client("producer" + i, workload::produce).limitBusyLoops(50);
            limitBandwidth(sim, producer, kafka);
        }
        for (int i = 1; i <= transactionalProducers; i++) {
            sim.client("transactor" + i, workload::transact).limitBusyLoops(50);
        }
        sim.client("consumer", workload::consume).limitBusyLoops(10);
        sim.run(faults);
        workload.check(sim);
    }
}
