package dev.ariadne.sim.kafka;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The {@code server.properties} of a cluster's brokers. */
final class BrokerSettings {
    static final String FILE = "/etc/kafka/server.properties";
    static final int PORT = 9092;

    private static final int CONTROLLER_PORT = 9093;
    private static final int REPLICAS_MAX = 3;

    /** The settings on which addresses, formatting and readiness depend. */
    private static final Set<String> RESERVED = Set.of(
            "node.id",
            "broker.id",
            "process.roles",
            "listeners",
            "advertised.listeners",
            "controller.listener.names",
            "controller.quorum.voters",
            "controller.quorum.bootstrap.servers");

    /** All machines share the heap and the processor of the test's JVM, so a broker gets few threads and small buffers. */
    private static final Map<String, String> SMALL = PropertiesText.parse("""
            background.threads=1
            num.io.threads=2
            num.network.threads=1
            num.recovery.threads.per.data.dir=1
            group.coordinator.threads=1
            log.cleaner.dedupe.buffer.size=1100000
            log.cleaner.io.buffer.size=65536
            log.index.size.max.bytes=65536
            offsets.topic.num.partitions=1
            transaction.state.log.num.partitions=1
            share.coordinator.state.topic.num.partitions=1
            metadata.max.idle.interval.ms=0
            group.initial.rebalance.delay.ms=0
            """);

    private final List<String> hosts;
    private final Map<String, String> defaults = new TreeMap<>(SMALL);
    private final Map<String, String> overrides = new TreeMap<>();

    BrokerSettings(List<String> hosts) {
        this.hosts = hosts;
        String replicas = Integer.toString(replicas());
        String majority = Integer.toString(replicas() / 2 + 1);
        defaults.put("log.dirs", "/var/lib/kafka");
        // Otherwise a power loss on all replicas would lose acknowledged records, which would look like a bug in the
        // service under test.
        defaults.put("log.flush.interval.messages", "1");
        // Until the first election, the controllers ask each other for a leader without any delay.
        defaults.put("controller.quorum.election.timeout.ms", "100");
        defaults.put("default.replication.factor", replicas);
        defaults.put("offsets.topic.replication.factor", replicas);
        defaults.put("transaction.state.log.replication.factor", replicas);
        defaults.put("share.coordinator.state.topic.replication.factor", replicas);
        defaults.put("min.insync.replicas", majority);
        defaults.put("transaction.state.log.min.isr", majority);
        defaults.put("share.coordinator.state.topic.min.isr", majority);
    }

    /** Returns the number of replicas of each partition, which is also the number of controllers. */
    private int replicas() {
        return Math.min(REPLICAS_MAX, hosts.size());
    }

    String bootstrapServers() {
        return hosts.stream().map(host -> host + ":" + PORT).collect(Collectors.joining(","));
    }

    void putDefault(String name, String value) {
        defaults.put(name, value);
    }

    void put(String name, String value) {
        if (RESERVED.contains(name)) {
            throw new IllegalArgumentException(
                    "The setting " + name
                            + " cannot be changed, because the brokers' addresses and roles depend on it. For another layout, use sim.cluster.");
        }
        overrides.put(name, value);
    }

    /** Returns the file of the broker with the given ID, counted from 1. */
    String toText(int id) {
        boolean isController = id <= replicas();
        Map<String, String> all = new TreeMap<>(defaults);
        all.putAll(overrides);
        all.put("node.id", Integer.toString(id));
        all.put("process.roles", isController ? "broker,controller" : "broker");
        all.put("listeners", "PLAINTEXT://:" + PORT + (isController ? ",CONTROLLER://:" + CONTROLLER_PORT : ""));
        all.put("advertised.listeners", "PLAINTEXT://" + hosts.get(id - 1) + ":" + PORT);
        all.put("controller.listener.names", "CONTROLLER");
        all.put(
                "controller.quorum.voters",
                IntStream.rangeClosed(1, replicas())
                        .mapToObj(voter -> voter + "@" + hosts.get(voter - 1) + ":" + CONTROLLER_PORT)
                        .collect(Collectors.joining(",")));
        return PropertiesText.format(all);
    }
}
