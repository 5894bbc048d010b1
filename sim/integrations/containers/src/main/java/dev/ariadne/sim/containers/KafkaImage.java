package dev.ariadne.sim.containers;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.kafka.Kafka;
import dev.ariadne.sim.linux.server.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Imitates the images of Apache Kafka and Confluent with one broker from the class path. */
final class KafkaImage {
    private static final int PORT = 9092;

    /** Matches the settings that describe a broker's place in a cluster or its JVM. The simulated broker has its own. */
    private static final Pattern DEPLOYMENT = Pattern.compile(
            ".*listener.*|(node|broker|cluster)\\.id|process\\.roles|log\\.(dirs?|flush\\..*)|(controller|zookeeper|jmx|log4j|rest)\\..*|.*opts");

    private KafkaImage() {}

    /** The command is ignored, because Testcontainers uses it only to advertise the published port. */
    static ContainerServer start(Configuration configuration, Sim sim, String host) {
        Kafka kafka = Kafka.on(sim, host);
        configuration.compareVersions("Kafka", installedVersion(), versionOf(configuration.image), 1);
        configuration.variable("CLUSTER_ID");
        List<String> ignored = new ArrayList<>();
        configuration.variables("KAFKA_.*").forEach((variable, value) -> {
            String setting = variable.replaceFirst("^KAFKA_(CFG_)?", "")
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '.');
            Configuration.require(
                    !setting.equals("listener.security.protocol.map") || !value.matches(".*:(SSL|SASL).*"),
                    "Only plaintext listeners are supported.");
            if (DEPLOYMENT.matcher(setting).matches()) {
                ignored.add(setting);
            } else {
                kafka.setting(setting, value);
            }
        });
        configuration.noteIgnored("setting", ignored);
        configuration.note(
                "has one listener for all ports, and ignores its command, its cluster ID and the files that are copied after its start.");
        ContainerServer server = new ContainerServer(configuration, sim, kafka.broker(1), Map.of(PORT, PORT));
        server.defaultPort = PORT;
        return server;
    }

    /** Confluent Platform 7 contains Kafka 3, and so on. */
    static String versionOf(ImageName image) {
        String major = image.version().replaceFirst("\\..*", "");
        return image.name().startsWith("kafka") || !major.matches("[6-9]")
                ? image.version()
                : Integer.toString(Integer.parseInt(major) - 4);
    }

    private static String installedVersion() {
        return Texts.resource("kafka/kafka-version.properties").replaceFirst("(?ms).*^version=(\\S+).*", "$1");
    }
}
