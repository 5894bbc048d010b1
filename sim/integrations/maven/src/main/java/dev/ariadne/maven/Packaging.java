package dev.ariadne.maven;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.resolver.filter.CumulativeScopeArtifactFilter;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.PluginConfigurationException;
import org.apache.maven.plugin.PluginManagerException;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;

/** Builds the archives of a project, which Failsafe tests instead of its class folder. */
record Packaging(
        MavenSession session, MavenProject project, LifecycleExecutor lifecycle, BuildPluginManager plugins, Log log) {
    private static final Set<String> PHASES = Set.of("prepare-package", "package");

    /** Matches the goals that only write archives or their contents. Other goals of these phases may use Docker or publish an image. */
    private static final Pattern ARCHIVING = Pattern.compile(
            "maven-(jar|war|ejb|shade|assembly|resources|dependency|bundle)-plugin:.*|(bnd|moditect)-maven-plugin:.*|spring-boot-maven-plugin:repackage");

    /** Returns whether Failsafe runs in this project or in a project that depends on it. */
    boolean isNeeded() {
        return Stream.concat(
                        Stream.of(project),
                        session.getProjectDependencyGraph().getDownstreamProjects(project, true).stream())
                .flatMap(each -> TestExecution.allOf(each).stream())
                .anyMatch(execution -> execution.runner() == TestExecution.Runner.FAILSAFE);
    }

    static boolean isArchiving(String plugin, String goal) {
        return ARCHIVING.matcher(plugin + ":" + goal).matches();
    }

    void run() throws MojoExecutionException, MojoFailureException {
        try {
            for (MojoExecution goal : goals()) {
                String name = goal.getArtifactId() + ":" + goal.getGoal();
                if (isArchiving(goal.getArtifactId(), goal.getGoal())) {
                    log.info("Running " + name + " for Failsafe's tests.");
                    // The archive must not receive the dependencies of the tests.
                    showDependencies(Objects.requireNonNullElse(
                            goal.getMojoDescriptor().getDependencyResolutionRequired(), Artifact.SCOPE_RUNTIME));
                    plugins.executeMojo(session, goal);
                } else {
                    log.info("Failsafe's tests run without " + name + ".");
                }
            }
        } catch (PluginConfigurationException | PluginManagerException e) {
            throw failure(e);
        } finally {
            showDependencies(Artifact.SCOPE_TEST);
        }
    }

    private void showDependencies(String scope) {
        project.setArtifactFilter(new CumulativeScopeArtifactFilter(List.of(scope)));
    }

    private List<MojoExecution> goals() throws MojoExecutionException {
        try {
            return lifecycle.calculateExecutionPlan(session, "package").getMojoExecutions().stream()
                    .filter(goal -> PHASES.contains(goal.getLifecyclePhase()))
                    .toList();
        } catch (Exception e) { // Maven declares nine kinds of exceptions
            throw failure(e);
        }
    }

    private static MojoExecutionException failure(Exception cause) {
        return new MojoExecutionException(
                "Cannot package the project for Failsafe: " + cause.getMessage() + " Check that 'mvn package' works.",
                cause);
    }
}
