package dev.ariadne.sim.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.hook.process.MachineHooks;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A program that copies the values of a topic to a file for the test. It uses reflection for the same reason as {@link TopicAdmin}. */
final class TopicReader {
    /** Holds one line for each record: its value in Base64, or {@link #TOMBSTONE}. */
    private static final String FILE = "/tmp/values";

    private static final String TOMBSTONE = "-";
    private static final String DONE = "The topic has been read.";
    private static final String PACKAGE = "org.apache.kafka.";

    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();
    private final Class<?> consumerType = classes.loadClass(PACKAGE + "clients.consumer.KafkaConsumer");
    private final Class<?> partitionType = classes.loadClass(PACKAGE + "common.TopicPartition");
    private final Object consumer;

    private TopicReader(String bootstrapServers, String isolationLevel, Map<String, String> others)
            throws ReflectiveOperationException {
        String deserializer = PACKAGE + "common.serialization.ByteArrayDeserializer";
        Map<String, String> settings = new TreeMap<>(others);
        settings.putAll(Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "key.deserializer",
                deserializer,
                "value.deserializer",
                deserializer,
                "isolation.level",
                isolationLevel,
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                "false"));
        consumer = consumerType.getConstructor(Map.class).newInstance(settings);
    }

    /** Returns a reader for repeated use. A fetch that waits at the broker would delay its next request. */
    static TopicReader withoutLongPolls(String bootstrapServers, String isolationLevel)
            throws ReflectiveOperationException {
        return new TopicReader(
                bootstrapServers, isolationLevel, Map.of("fetch.max.wait.ms", "20", "enable.metrics.push", "false"));
    }

    /** Runs this program on a new machine, and returns the values that it has read. */
    static List<@Nullable String> read(Sim sim, String machineName, String bootstrapServers, String topic) {
        Machine machine = sim.server(machineName, TopicReader.class, bootstrapServers, topic)
                .readyOnLog(DONE);
        KafkaLogging.configure(machine, "WARN");
        sim.supervisor().spare(machine.id());
        sim.awaitReady();
        Services.discard(machine);
        List<@Nullable String> values = new ArrayList<>();
        machine.read(FILE)
                .lines()
                .forEach(line -> values.add(
                        line.equals(TOMBSTONE)
                                ? null
                                : new String(Base64.getDecoder().decode(line), UTF_8)));
        return Collections.unmodifiableList(values);
    }

    /** The arguments are the bootstrap servers and the topic. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException, InterruptedException {
        // Under read_committed, a partition would appear to end where its oldest open transaction begins.
        Map<Object, Long> ends = new TopicReader(arguments[0], "read_uncommitted", Map.of()).endOffsets(arguments[1]);
        Files.write(Path.of(FILE), new TopicReader(arguments[0], "read_committed", Map.of()).lines(ends));
        MachineHooks.out(System.out).println(DONE);
        TimeUnit.DAYS.sleep(1); // until the test kills it, because a server that exits is restarted
    }

    /** Returns the end offset of each partition, in the order of the partitions. */
    private Map<Object, Long> endOffsets(String topic) throws ReflectiveOperationException {
        int partitions = ((List<?>) call("partitionsFor", String.class, topic)).size();
        if (partitions == 0) {
            throw new AssertionError(
                    "The topic " + topic + " does not exist. Check its name, or declare it with topic().");
        }
        Map<Object, Long> ends = new LinkedHashMap<>();
        for (int index = 0; index < partitions; index++) {
            Object partition = partition(topic, index);
            ends.put(partition, endOffset(partition));
        }
        return ends;
    }

    /** Returns the end offsets of all topics except the broker's own. */
    Map<String, Map<Object, Long>> allEndOffsets() throws ReflectiveOperationException {
        Map<?, ?> listed = (Map<?, ?>) consumerType.getMethod("listTopics").invoke(consumer);
        Map<String, Map<Object, Long>> topics = new TreeMap<>();
        for (Map.Entry<?, ?> topic : listed.entrySet()) {
            String name = topic.getKey().toString();
            for (int index = 0; !name.startsWith("__") && index < ((List<?>) topic.getValue()).size(); index++) {
                topics.computeIfAbsent(name, any -> new LinkedHashMap<>()).put(partition(name, index), 0L);
            }
        }
        List<Object> all = topics.values().stream()
                .flatMap(topic -> topic.keySet().stream())
                .toList();
        call("assign", Collection.class, all); // keeps the metadata between calls
        Map<?, ?> ends = (Map<?, ?>) call("endOffsets", Collection.class, all);
        topics.values()
                .forEach(topic ->
                        topic.replaceAll((partition, any) -> (Long) Objects.requireNonNull(ends.get(partition))));
        return topics;
    }

    /** Returns the next records of a partition from an offset on. */
    Iterable<?> poll(Object partition, long offset) throws ReflectiveOperationException {
        call("assign", Collection.class, List.of(partition));
        consumerType.getMethod("seek", partitionType, long.class).invoke(consumer, partition, offset);
        return (Iterable<?>) call("poll", Duration.class, Duration.ofSeconds(1));
    }

    long position(Object partition) throws ReflectiveOperationException {
        return (Long) call("position", partitionType, partition);
    }

    private Object partition(String topic, int index) throws ReflectiveOperationException {
        return partitionType.getConstructor(String.class, int.class).newInstance(topic, index);
    }

    private long endOffset(Object partition) throws ReflectiveOperationException {
        Map<?, ?> ends = (Map<?, ?>) call("endOffsets", Collection.class, List.of(partition));
        return (Long) Objects.requireNonNull(ends.get(partition));
    }

    /** Reads up to the given offsets, which requires every transaction that began before them to end. */
    private List<String> lines(Map<Object, Long> ends) throws ReflectiveOperationException {
        List<String> lines = new ArrayList<>();
        for (Map.Entry<Object, Long> entry : ends.entrySet()) {
            Object partition = entry.getKey();
            long end = entry.getValue();
            consumerType.getMethod("assign", Collection.class).invoke(consumer, List.of(partition));
            long stable = endOffset(partition);
            if (stable < end) { // the test shows this line if its timeout expires first
                MachineHooks.out(System.out)
                        .println("Waiting for the open transaction at offset " + stable + " of " + partition
                                + " to end, or to reach its transaction.timeout.ms.");
            }
            while (position(partition) < end) {
                for (Object record : (Iterable<?>) call("poll", Duration.class, Duration.ofSeconds(1))) {
                    byte[] value = (byte[]) record.getClass().getMethod("value").invoke(record);
                    lines.add(value == null ? TOMBSTONE : Base64.getEncoder().encodeToString(value));
                }
            }
        }
        return lines;
    }

    private Object call(String method, Class<?> parameter, Object argument) throws ReflectiveOperationException {
        return consumerType.getMethod(method, parameter).invoke(consumer, argument);
    }
}
