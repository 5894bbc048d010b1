package dev.ariadne.maven;

import java.util.Optional;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** A test framework whose old versions have no engine for the JUnit Platform. The tests then run with the oldest version that has one. */
enum OldFramework {
    JUNIT("junit:junit", "4.12"),
    TESTNG("org.testng:testng", "6.14.3");

    private final String artifact;
    private final String oldestVersion;

    OldFramework(String artifact, String oldestVersion) {
        this.artifact = artifact;
        this.oldestVersion = oldestVersion;
    }

    /** If the project uses an old version, replaces it in Surefire's configuration and returns a message that says so. */
    Optional<String> replaceIn(MavenProject project, Xpp3Dom configuration) {
        Artifact used = project.getArtifactMap().get(artifact);
        if (used == null
                || new ComparableVersion(used.getVersion()).compareTo(new ComparableVersion(oldestVersion)) >= 0) {
            return Optional.empty();
        }
        Xpp3Dom excluded = new Xpp3Dom("classpathDependencyExclude");
        excluded.setValue(artifact);
        SurefireConfiguration.child(configuration, "classpathDependencyExcludes")
                .addChild(excluded);
        SurefireConfiguration.addDependency(configuration, artifact + ":" + oldestVersion);
        if (this == JUNIT) { // Surefire adds this engine only for a JUnit that is not excluded
            SurefireConfiguration.addDependency(configuration, "org.junit.vintage:junit-vintage-engine:5.14.4");
        }
        String declared = used.getVersion();
        used.setVersion(oldestVersion); // Surefire chooses the engine by the project's artifacts
        return Optional.of("The tests run with " + artifact + ":" + oldestVersion
                + ", because the JUnit Platform cannot run version " + declared + ".");
    }
}
