package dev.ariadne.maven;

import dev.ariadne.maven.TestExecution.Runner;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.OptionCheck;
import dev.ariadne.sim.option.SimOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.lifecycle.internal.MojoDescriptorCreator;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.InvalidPluginDescriptorException;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.MojoNotFoundException;
import org.apache.maven.plugin.PluginConfigurationException;
import org.apache.maven.plugin.PluginDescriptorParsingException;
import org.apache.maven.plugin.PluginManagerException;
import org.apache.maven.plugin.PluginNotFoundException;
import org.apache.maven.plugin.PluginResolutionException;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Compiles the project's tests, and runs each of its Surefire and Failsafe executions under the simulator. */
@Mojo(name = "test", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_TEST_CLASSES)
@SuppressWarnings("NullAway.Init") // Maven injects the parameters
public final class TestMojo extends AbstractMojo {
    private final BuildPluginManager plugins;
    private final LifecycleExecutor lifecycle;
    private final Map<OldFramework, List<Artifact>> oldArtifacts = new EnumMap<>(OldFramework.class);

    @Parameter(defaultValue = "${session}", readonly = true)
    private MavenSession session;

    @Parameter(defaultValue = "${project}", readonly = true)
    private MavenProject project;

    @Parameter(defaultValue = "${plugin}", readonly = true)
    private PluginDescriptor self;

    @Inject
    public TestMojo(BuildPluginManager plugins, LifecycleExecutor lifecycle) {
        this.lifecycle = lifecycle;
        this.plugins = plugins;
    }

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        ReactorBuild build = ReactorBuild.of(session);
        try { // A test JVM would report these mistakes as a crash.
            OptionCheck.rejectMisspeltNames(session.getUserProperties().stringPropertyNames());
            var unused = new AcceptedFile(build.top);
        } catch (BadSettingException e) {
            throw new MojoFailureException(e.getMessage());
        }
        // Earlier phases may have set properties that the configuration uses, as JaCoCo does.
        project.getProperties()
                .putAll(Objects.requireNonNullElse(project.getExecutionProject(), project)
                        .getProperties());
        Stream.of(OldFramework.values())
                .forEach(framework -> oldArtifacts.put(framework, framework.oldArtifactsOf(project)));
        List<TestExecution> all = TestExecution.allOf(project);
        List<MojoFailureException> failures = new ArrayList<>();
        runAll(Runner.SUREFIRE, all, build, failures);
        Packaging packaging = new Packaging(session, project, lifecycle, plugins, getLog());
        if (packaging.isNeeded()) {
            packaging.run();
        }
        runAll(Runner.FAILSAFE, all, build, failures);
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private void runAll(Runner runner, List<TestExecution> all, ReactorBuild build, List<MojoFailureException> failures)
            throws MojoExecutionException {
        for (TestExecution execution : all) {
            try {
                if (execution.runner() == runner && isSelected(execution, build)) {
                    run(execution, optionsFor(execution, all, build));
                }
            } catch (MojoFailureException e) {
                failures.add(e); // the other executions still run, so that the summary is complete
            }
        }
    }

    /** A selection of tests for only one of Surefire and Failsafe turns the other off. */
    private boolean isSelected(TestExecution execution, ReactorBuild build) {
        Properties given = session.getUserProperties();
        boolean hasSelection = Stream.of(Runner.values()).anyMatch(runner -> given.containsKey(runner.selection));
        if (hasSelection && !given.containsKey(execution.runner().selection)) {
            getLog().info("The execution " + execution.name() + " does not run. -D" + execution.runner().selection
                    + " selects its tests.");
            return false;
        }
        return build.options
                .get(SimOption.EXECUTION)
                .map(execution.name()::equals)
                .orElse(true);
    }

    private Map<String, String> optionsFor(TestExecution execution, List<TestExecution> all, ReactorBuild build) {
        Map<String, String> options = new TreeMap<>();
        boolean isOnlyOne = all.size() == 1 && execution.runner() == Runner.SUREFIRE;
        if (build.options.get(SimOption.ALL).isEmpty()) { // Surefire passes the user's own value to the tests
            options.put(SimOption.ALL.property, "true");
        }
        options.put(
                SimOption.GOAL.property,
                "dev.ariadne:ariadne-maven-plugin:" + self.getVersion() + ":test" + build.repeatedArguments()
                        + (isOnlyOne ? "" : " " + BuildTool.quoted(SimOption.EXECUTION + "=" + execution.name())));
        options.put(SimOption.BUILD.property, build.results.toString());
        options.put(SimOption.TOP.property, build.top.toString());
        if (all.indexOf(execution) > 0) { // two executions can run the same test
            options.put(
                    SimOption.OUTPUT.property, "target/sim/" + execution.name().replaceAll("[^\\w.-]", "-"));
        }
        return options;
    }

    private void run(TestExecution execution, Map<String, String> options)
            throws MojoExecutionException, MojoFailureException {
        Properties properties = new Properties();
        properties.putAll(project.getProperties());
        properties.putAll(session.getUserProperties());
        Xpp3Dom configuration =
                SurefireConfiguration.of(execution, properties, jvmOptions(), options, self.getVersion());
        oldArtifacts.forEach(
                (framework, old) -> framework.replace(old, configuration).ifPresent(getLog()::info));
        ContainerSupport.addIfNeeded(project, configuration, self.getVersion());
        if (ReactorBuild.of(session).options.get(SimOption.ALL).orElse("").equals("requests")) {
            // Two lines for each class would bury the findings.
            SurefireConfiguration.set(configuration, "printSummary", "false");
            if (project.getArtifactMap().containsKey("org.springframework:spring-webmvc")) {
                SurefireConfiguration.addDependency(
                        configuration, "dev.ariadne:ariadne-sim-requests:" + self.getVersion());
            }
        }
        if (session.getProjects().size() > 1) { // the summary fails a build in which no module has a selected test
            SurefireConfiguration.set(configuration, "failIfNoSpecifiedTests", "false");
        }
        if (execution.runner() == Runner.FAILSAFE) {
            getLog().info("Failsafe's tests run without the phase pre-integration-test, which may start real servers.");
        }
        String selected = properties.getProperty(execution.runner().selection);
        List<TestNgSuites.Test> suites =
                TestNgSuites.of(execution.configuration(), project.getBasedir().toPath());
        if (suites.isEmpty() || selected != null) {
            // A replay needs the parameters of its suite.
            suites.stream()
                    .filter(test ->
                            test.selection().contains(Objects.toString(selected).replaceFirst("#.*", "")))
                    .limit(1)
                    .forEach(test -> test.applyTo(configuration));
            runGoals(execution, configuration);
            return;
        }
        for (TestNgSuites.Test test : suites) {
            Xpp3Dom own = new Xpp3Dom(configuration);
            test.applyTo(own);
            SurefireConfiguration.set(own, "test", test.selection());
            runGoals(execution, own);
        }
    }

    private void runGoals(TestExecution execution, Xpp3Dom configuration)
            throws MojoExecutionException, MojoFailureException {
        runGoal(execution, execution.runner().goal, configuration);
        if (execution.runner() == Runner.FAILSAFE) {
            runGoal(execution, "verify", configuration);
        }
    }

    private void runGoal(TestExecution execution, String name, Xpp3Dom configuration)
            throws MojoExecutionException, MojoFailureException {
        try {
            MojoDescriptor goal = plugins.getMojoDescriptor(
                    execution.plugin(), name, project.getRemotePluginRepositories(), session.getRepositorySession());
            Xpp3Dom known = new Xpp3Dom("configuration"); // the parameters of other goals and versions are dropped
            Stream.of(configuration.getChildren())
                    .filter(parameter -> goal.getParameterMap().containsKey(parameter.getName()))
                    .forEach(parameter -> known.addChild(new Xpp3Dom(parameter)));
            MojoExecution mojo = new MojoExecution(goal, execution.id());
            mojo.setConfiguration(Xpp3Dom.mergeXpp3Dom(known, MojoDescriptorCreator.convert(goal)));
            plugins.executeMojo(session, mojo);
        } catch (PluginNotFoundException
                | PluginResolutionException
                | PluginDescriptorParsingException
                | MojoNotFoundException
                | InvalidPluginDescriptorException
                | PluginConfigurationException
                | PluginManagerException e) {
            throw new MojoExecutionException(
                    "Cannot run " + execution.declared().getArtifactId() + " " + TestExecution.VERSION + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private JvmOptions jvmOptions() {
        Artifact agent = self.getArtifactMap().get("dev.ariadne:ariadne-sim-agent");
        // The properties of the session include the environment.
        List<String> settings = Stream.of(
                        project.getProperties(), session.getUserProperties(), session.getSystemProperties())
                .flatMap(properties -> properties.entrySet().stream())
                .filter(property -> !property.getKey().toString().startsWith("env.MAVEN_"))
                .map(property -> String.valueOf(property.getValue()))
                .toList();
        return new JvmOptions(agent == null ? null : agent.getFile(), settings);
    }
}
