package dev.ariadne.maven;

import java.util.List;
import java.util.Optional;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** A test framework whose old versions Ariadne cannot run. The tests then run with a newer version. */
enum OldFramework {
    JUNIT("junit:junit", "4.12", "4.12"),
    TESTNG("org.testng:testng", "6.14.3", "6.14.3"),
    PLATFORM("org\\.junit\\.platform:.*", "1.8", "1.9.3"),
    JUPITER("org\\.junit\\.(jupiter|vintage):.*", "5.8", "5.9.3");

    /** A regular expression for the group and the name of the artifacts. */
    private final String artifacts;

    private final String oldestVersion;
    private final String replacement;

    OldFramework(String artifacts, String oldestVersion, String replacement) {
        this.artifacts = artifacts;
        this.oldestVersion = oldestVersion;
        this.replacement = replacement;
    }

    /** Returns the artifacts of the project that are too old. */
    List<Artifact> oldArtifactsOf(MavenProject project) {
        return project.getArtifacts().stream()
                .filter(artifact -> nameOf(artifact).matches(artifacts))
                .filter(artifact ->
                        new ComparableVersion(artifact.getVersion()).compareTo(new ComparableVersion(oldestVersion))
                                < 0)
                .toList();
    }

    private static String nameOf(Artifact artifact) {
        return artifact.getGroupId() + ":" + artifact.getArtifactId();
    }

    /** Replaces old artifacts in Surefire's configuration, and returns a message that says so. */
    Optional<String> replace(List<Artifact> old, Xpp3Dom configuration) {
        for (Artifact artifact : old) {
            SurefireConfiguration.append(
                    SurefireConfiguration.child(configuration, "classpathDependencyExcludes"), nameOf(artifact));
            SurefireConfiguration.addDependency(configuration, nameOf(artifact) + ":" + replacement);
            artifact.setVersion(replacement); // Surefire chooses the engine and the launcher by the project's artifacts
        }
        // Surefire adds an engine only for a framework that is not excluded.
        if (this == JUNIT && !old.isEmpty()) {
            SurefireConfiguration.addDependency(configuration, "org.junit.vintage:junit-vintage-engine:5.14.4");
        } else if (this == JUPITER
                && old.stream().anyMatch(artifact -> artifact.getArtifactId().equals("junit-jupiter-api"))) {
            SurefireConfiguration.addDependency(configuration, "org.junit.jupiter:junit-jupiter-engine:" + replacement);
            SurefireConfiguration.addDependency(
                    configuration, "org.junit.platform:junit-platform-launcher:" + PLATFORM.replacement);
        }
        return old.stream()
                .findFirst()
                .map(artifact -> "The tests run with " + nameOf(artifact) + ":" + replacement
                        + ", because Ariadne needs version " + oldestVersion + " or later.");
    }
}
