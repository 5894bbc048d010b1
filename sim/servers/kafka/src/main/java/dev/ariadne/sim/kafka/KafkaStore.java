package dev.ariadne.sim.kafka;

import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.text.BinaryText;
import dev.ariadne.sim.thread.SimThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads all topics for the check of effects. Its consumers live on a machine of their own, and fetch only the new records in each call. */
final class KafkaStore implements DataStore {
    /** This exceeds the default timeout of an abandoned transaction. */
    private static final Duration READ_TIME_MAX = Duration.ofSeconds(90);

    private static final class Partition {
        final List<Map<String, String>> records = new ArrayList<>();
        long position;
    }

    private final Sim sim;
    private final String name;
    private final String bootstrapServers;
    private final Map<String, Partition> partitions = new TreeMap<>();
    private final Map<String, List<Map<String, String>>> topics = new TreeMap<>();
    private @Nullable Machine machine;
    private @Nullable TopicReader uncommitted;
    private @Nullable TopicReader committed;
    private boolean isReading;

    private @Nullable String problem;

    KafkaStore(Sim sim, String name, String bootstrapServers) {
        this.sim = sim;
        this.name = name;
        this.bootstrapServers = bootstrapServers;
    }

    @Override
    public List<Table> tables() {
        ServerHarness.of(sim).beforeNetworkQuery();
        return ServerHarness.of(sim).onDriver(() -> {
            awaitRead(); // an earlier call may have timed out
            startRead();
            awaitRead();
            if (problem != null) {
                throw new IllegalStateException("Cannot read the topics of " + name + ": " + problem);
            }
            return topics.entrySet().stream()
                    .map(topic -> Table.ofMessages(topic.getKey(), topic.getValue()))
                    .toList();
        });
    }

    private void startRead() {
        isReading = true;
        problem = null;
        if (machine == null) {
            machine = ServerHarness.of(sim).machine(name + "-observer");
            KafkaLogging.configure(machine, "OFF");
            Services.startTool(machine, () -> {
                read();
                TimeUnit.DAYS.sleep(10_000); // keeps the process alive for later calls
            });
        } else {
            Services.startThread(machine, "reader", this::read);
        }
    }

    private void awaitRead() {
        if (isReading && !ServerHarness.of(sim).runUntil(() -> !isReading, READ_TIME_MAX)) {
            throw new IllegalStateException("Cannot read the topics of " + name
                    + ": a transaction is still open, or a partition has no leader.");
        }
    }

    private void read() {
        try {
            if (uncommitted == null || committed == null) {
                uncommitted = TopicReader.withoutLongPolls(bootstrapServers, "read_uncommitted");
                committed = TopicReader.withoutLongPolls(bootstrapServers, "read_committed");
            }
            topics.clear();
            for (var topic : uncommitted.allEndOffsets().entrySet()) {
                List<Map<String, String>> records = new ArrayList<>();
                for (var end : topic.getValue().entrySet()) {
                    records.addAll(readUpTo(committed, end.getKey(), end.getValue()));
                }
                topics.put(topic.getKey(), records);
            }
        } catch (ReflectiveOperationException e) {
            problem = Objects.requireNonNullElse(e.getCause(), e).toString();
        }
        isReading = false;
    }

    private List<Map<String, String>> readUpTo(TopicReader reader, Object id, long end)
            throws ReflectiveOperationException {
        // A partition that has lost records is read again.
        Partition partition = partitions.compute(
                id.toString(), (any, known) -> known == null || known.position > end ? new Partition() : known);
        while (partition.position < end) {
            for (Object record : reader.poll(id, partition.position)) {
                Map<String, String> cells = new LinkedHashMap<>();
                for (String column : List.of("key", "value")) {
                    if (record.getClass().getMethod(column).invoke(record) instanceof byte[] bytes) {
                        cells.put(column, SimThread.simulate(() -> BinaryText.ofExpanded(bytes)));
                    }
                }
                partition.records.add(cells);
            }
            partition.position = reader.position(id);
        }
        return partition.records;
    }
}
