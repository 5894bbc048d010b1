package dev.ariadne.maven;

import java.util.Map;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Adds the simulated servers to the tests of a project that starts containers. */
final class ContainerSupport {
    private static final String COMPOSE = "org.springframework.boot:spring-boot-docker-compose";
    private static final String BROKER = "org.apache.kafka:kafka_2.13";

    private ContainerSupport() {}

    /** @param version the version of Ariadne */
    static void addIfNeeded(MavenProject project, Xpp3Dom configuration, String version) {
        Map<String, Artifact> used = project.getArtifactMap();
        if (hasAny(used, "org.testcontainers:testcontainers", COMPOSE)) {
            SurefireConfiguration.addDependency(configuration, "dev.ariadne:ariadne-sim-containers:" + version);
        }
        Artifact client = used.get("org.apache.kafka:kafka-clients");
        if (client != null
                && hasAny(used, "org.testcontainers:kafka", "org.testcontainers:testcontainers-kafka", COMPOSE)
                && !hasAny(used, BROKER, "org.apache.kafka:kafka_2.12")) {
            SurefireConfiguration.addDependency(configuration, BROKER + ":" + client.getVersion());
        }
    }

    private static boolean hasAny(Map<String, Artifact> used, String... artifacts) {
        return Stream.of(artifacts).anyMatch(used::containsKey);
    }
}
