package dev.ariadne.maven;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * An execution of Surefire or Failsafe in a project's build.
 *
 * @param declared the project's plugin
 * @param configuration includes the configuration of the plugin
 */
record TestExecution(Runner runner, String id, Plugin declared, Xpp3Dom configuration) {
    /** This version runs JUnit 3, JUnit 4 and TestNG on the JUnit Platform, whichever version the project uses. */
    static final String VERSION = "3.6.1";

    enum Runner {
        SUREFIRE("test", "test"),
        FAILSAFE("integration-test", "it.test");

        final String goal;

        /** The property with which a user selects tests. */
        final String selection;

        Runner(String goal, String selection) {
            this.goal = goal;
            this.selection = selection;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the executions that {@code mvn verify} would run, those of Surefire first. */
    static List<TestExecution> allOf(MavenProject project) {
        List<TestExecution> all = new ArrayList<>();
        for (Runner runner : Runner.values()) {
            Plugin plugin = project.getPlugin("org.apache.maven.plugins:maven-" + runner.label() + "-plugin");
            for (PluginExecution execution : plugin == null ? List.<PluginExecution>of() : plugin.getExecutions()) {
                if (plugin != null && execution.getGoals().contains(runner.goal) && isBound(execution)) {
                    Xpp3Dom configuration = execution.getConfiguration() instanceof Xpp3Dom given
                            ? given
                            : new Xpp3Dom("configuration");
                    all.add(new TestExecution(runner, execution.getId(), plugin, configuration));
                }
            }
        }
        return all;
    }

    /** A POM turns an execution off by binding it to a phase that does not exist, such as {@code none}. */
    private static boolean isBound(PluginExecution execution) {
        String phase = execution.getPhase();
        return phase == null
                || phase.matches(
                        "(process-)?test(-classes|-compile)?|(prepare-)?package|(pre-|post-)?integration-test|verify");
    }

    /** Returns the value of {@code -Dsim.execution} that selects this execution. */
    String name() {
        return runner.label() + ":" + id;
    }

    /** Returns whether the project's own version of the plugin would put a module's tests on the module path. */
    boolean knowsModules() {
        return declared.getVersion() == null
                || new ComparableVersion(declared.getVersion()).compareTo(new ComparableVersion("2.21.0")) >= 0;
    }

    /** Returns the plugin that runs this execution. It keeps the project's test engines, but no providers, which belong to one version. */
    Plugin plugin() {
        Plugin plugin = new Plugin();
        plugin.setArtifactId(declared.getArtifactId());
        plugin.setVersion(VERSION);
        declared.getDependencies().stream()
                .filter(dependency -> dependency.getArtifactId().endsWith("-engine"))
                .forEach(plugin::addDependency);
        return plugin;
    }
}
