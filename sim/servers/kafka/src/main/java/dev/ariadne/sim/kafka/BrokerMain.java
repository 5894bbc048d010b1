package dev.ariadne.sim.kafka;

import dev.ariadne.sim.hook.process.MachineHooks;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The main class of a broker's machine. It runs Kafka's own main class, and meanwhile creates the declared topics. Creating them in the broker's
 * process avoids an extra machine, which would have to load Kafka's classes again.
 */
final class BrokerMain {
    static final String KAFKA_MAIN = "kafka.Kafka";

    /** The directory with one file for each topic that has not been created yet. Only the first broker has it. */
    static final String TOPICS = "/etc/kafka/topics";

    static final String TOPICS_EXIST = "The declared topics exist.";

    private static final int RETRY_MILLIS = 100;

    private BrokerMain() {}

    /** The only argument is the list of bootstrap servers. */
    public static void main(String[] arguments) throws Throwable {
        ClassLoader classes = Thread.currentThread().getContextClassLoader();
        if (Files.isDirectory(Path.of(TOPICS))) {
            Thread creator = new Thread(() -> createTopics(arguments[0], classes), "topic-creator");
            creator.setDaemon(true);
            creator.start();
        }
        MethodHandles.publicLookup()
                .unreflect(classes.loadClass(KAFKA_MAIN).getMethod("main", String[].class))
                .invoke(new String[] {BrokerSettings.FILE});
    }

    private static void createTopics(String bootstrapServers, ClassLoader classes) {
        String[] names = Objects.requireNonNull(new File(TOPICS).list());
        Arrays.sort(names);
        try {
            if (names.length > 0) {
                // The controller assigns replicas only to the brokers that have registered.
                for (String address : bootstrapServers.split(",", -1)) {
                    awaitBroker(address.substring(0, address.indexOf(':')));
                }
                createTopics(names, new TopicAdmin(bootstrapServers, classes));
            }
        } catch (IOException | ReflectiveOperationException | InterruptedException e) {
            throw new AssertionError("Cannot create the declared topics: " + e, e);
        }
        // The agent does not rewrite this class, so System.out alone would be the real stream.
        MachineHooks.out(System.out).println(TOPICS_EXIST);
    }

    private static void createTopics(String[] names, TopicAdmin admin)
            throws IOException, ReflectiveOperationException, InterruptedException {
        for (String name : names) {
            Path file = Path.of(TOPICS, name);
            Topic topic = Topic.parse(name, Files.readString(file));
            while (!admin.create(topic)) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
            Files.delete(file);
        }
        admin.close();
        // A restart must not bring back a topic that the test has deleted.
        try (FileChannel directory = FileChannel.open(Path.of(TOPICS))) {
            directory.force(true);
        }
    }

    private static void awaitBroker(String host) throws InterruptedException {
        while (true) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, BrokerSettings.PORT), 1000);
                return;
            } catch (IOException notYetListening) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        }
    }
}
