package dev.ariadne.sim.kafka;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestClasses;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Real Kafka brokers in KRaft mode, each on its own simulated machine. The brokers come from the test's class path, and all faults apply to them.
 *
 * <pre>{@code
 * Kafka kafka = Kafka.on(sim, "kafka").topic("orders", 3);
 * sim.server("shop", Shop.class, "--bootstrap-servers", kafka.bootstrapServers());
 * }</pre>
 *
 * <p>Like other servers, the brokers start when simulated time next passes. Topics and settings must be declared before then.
 */
public final class Kafka {
    /** Any valid ID will do, because a controller accepts only the brokers that are configured to connect to it. */
    private static final String CLUSTER_ID = "YXJpYWRuZS1rYWZrYS1pZA";

    /** While a leader is unavailable, a broker retries transaction markers and fetches without any backoff. */
    private static final int LOOPS_PER_SECOND = 100;

    private static final List<String> LOG_LEVELS = List.of("OFF", "ERROR", "WARN", "INFO", "DEBUG", "TRACE");

    private final Sim sim;
    private final List<Machine> brokers;
    private final BrokerSettings settings;
    private final List<Topic> topics = new ArrayList<>();
    private int readers;

    private Kafka(Sim sim, List<String> hosts) {
        this.sim = sim;
        ClassLoader classPath = TestClasses.defaultOrigin();
        requireClass(BrokerMain.KAFKA_MAIN, classPath);
        Class<?> storageTool = requireClass("kafka.tools.StorageTool", classPath);
        settings = new BrokerSettings(hosts);
        brokers = hosts.stream()
                .map(host -> sim.server(host, BrokerMain.class, settings.bootstrapServers())
                        // Kafka's tool does not ensure that its files are durable, but the simulator makes a setup step
                        // durable before the broker starts.
                        .setup(storageTool, "format", "-t", CLUSTER_ID, "-c", BrokerSettings.FILE)
                        .limitBusyLoops(LOOPS_PER_SECOND)
                        // A broker opens this port only after the controller has unfenced it.
                        .readyOnPort(BrokerSettings.PORT))
                .toList();
        brokers.forEach(broker -> ServerHarness.of(sim).addInfrastructure(broker, () -> {}));
        ServerHarness.of(sim).addStore(hosts, new KafkaStore(sim, hosts.get(0), bootstrapServers()));
        writeSettings();
        logLevel("WARN");
    }

    /**
     * Adds one broker, which clients reach at {@code name:9092}.
     *
     * @throws IllegalStateException if the broker's classes are not on the test's class path
     */
    public static Kafka on(Sim sim, String name) {
        return ServerHarness.of(sim).onDriver(() -> new Kafka(sim, List.of(name)));
    }

    /**
     * Adds a cluster whose host names are {@code name} followed by 1, 2 and so on. The first three brokers are also its controllers.
     *
     * @throws IllegalStateException if the broker's classes are not on the test's class path
     */
    public static Kafka on(Sim sim, String name, int brokers) {
        if (brokers < 1) {
            throw new IllegalArgumentException("The number of brokers must be at least 1, but is " + brokers + ".");
        }
        return ServerHarness.of(sim)
                .onDriver(() -> new Kafka(
                        sim,
                        IntStream.rangeClosed(1, brokers)
                                .mapToObj(i -> name + i)
                                .toList()));
    }

    static Class<?> requireClass(String name, ClassLoader classPath) {
        try {
            return Class.forName(name, false, classPath);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("The Kafka broker is not on the class path: add the test dependency"
                    + " org.apache.kafka:kafka_2.13, in the same version as kafka-clients.");
        }
    }

    /** Returns the value for a client's {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return settings.bootstrapServers();
    }

    /** Declares a topic with one partition; see {@link #topic(String, int, Map)}. */
    public Kafka topic(String name) {
        return topic(name, 1);
    }

    /** Declares a topic; see {@link #topic(String, int, Map)}. */
    public Kafka topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /**
     * Declares a topic, which exists before the cluster counts as ready. Declaring any topic turns off {@code auto.create.topics.enable},
     * because an early client could otherwise create the topic with the wrong number of partitions.
     *
     * @param topicSettings such as {@code cleanup.policy}
     */
    public Kafka topic(String name, int partitions, Map<String, String> topicSettings) {
        requireUnstarted("topic");
        Topic topic = new Topic(name, partitions, topicSettings);
        if (topics.stream().anyMatch(other -> other.name().equals(name))) {
            throw new IllegalArgumentException("The topic " + name + " is declared twice.");
        }
        if (topics.isEmpty()) {
            broker(1).readyOnLog(BrokerMain.TOPICS_EXIST);
            settings.putDefault("auto.create.topics.enable", "false");
            writeSettings();
        }
        topics.add(topic);
        broker(1).write(BrokerMain.TOPICS + "/" + name, topic.toText());
        return this;
    }

    /** Sets a property in the {@code server.properties} of all brokers. */
    public Kafka setting(String name, Object value) {
        requireUnstarted("setting");
        settings.put(name, value.toString());
        writeSettings();
        return this;
    }

    /**
     * Sets how much the brokers log through Logback, Log4j 2 or slf4j-simple. The default is {@code WARN}.
     *
     * @param level {@code OFF}, {@code ERROR}, {@code WARN}, {@code INFO}, {@code DEBUG} or {@code TRACE}
     */
    public Kafka logLevel(String level) {
        requireUnstarted("logLevel");
        String upperCase = level.toUpperCase(Locale.ROOT);
        if (!LOG_LEVELS.contains(upperCase)) {
            throw new IllegalArgumentException(
                    "The log level must be one of " + LOG_LEVELS + ", but is " + level + ".");
        }
        brokers.forEach(broker -> KafkaLogging.configure(broker, upperCase));
        return this;
    }

    /**
     * Reads the committed values of a topic as UTF-8 text, ordered by partition and then by offset. A tombstone is null. A consumer on a new
     * machine reads them, so simulated time passes, and only the test method can call this. The run fails if the topic does not exist.
     *
     * <p>An open transaction hides all later records of its partition, so this method waits until that transaction ends or times out.
     */
    public List<@Nullable String> values(String topic) {
        ServerHarness.of(sim).beforeNetworkQuery();
        sim.awaitReady();
        String reader = broker(1).name() + "-reader" + ++readers;
        return ServerHarness.of(sim).onDriver(() -> TopicReader.read(sim, reader, bootstrapServers(), topic));
    }

    /** Returns the machine of the broker with the given {@code node.id}, counted from 1. */
    public Machine broker(int id) {
        if (id < 1 || id > brokers.size()) {
            throw new IllegalArgumentException(
                    "The brokers are numbered from 1 to " + brokers.size() + ", but the ID is " + id + ".");
        }
        return brokers.get(id - 1);
    }

    /** Returns the machines of all brokers. */
    public List<Machine> brokers() {
        return brokers;
    }

    private void writeSettings() {
        for (int id = 1; id <= brokers.size(); id++) {
            broker(id).write(BrokerSettings.FILE, settings.toText(id));
        }
    }

    private void requireUnstarted(String method) {
        if (brokers.stream()
                .anyMatch(broker -> broker.isUp() || broker.exitStatus().isPresent())) {
            throw new IllegalStateException(
                    "The brokers have already started. Call " + method + "() before simulated time passes.");
        }
    }
}
