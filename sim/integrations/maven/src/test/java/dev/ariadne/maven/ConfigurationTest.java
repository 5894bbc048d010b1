package dev.ariadne.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.DefaultArtifact;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how a POM's test executions are translated. {@code .ci/checks/existing-tests} runs the plugin on whole projects. */
class ConfigurationTest {
    @Test
    void every_bound_execution_of_surefire_and_failsafe_runs() throws Exception {
        MavenProject project = project(
                plugin(
                                "failsafe",
                                "<execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>"
                                        + "<execution><id>check</id><goals><goal>verify</goal></goals></execution>")
                        + plugin(
                                "surefire",
                                "<execution><id>default-test</id><phase>none</phase><goals><goal>test</goal></goals></execution>"
                                        + "<execution><id>slow</id><phase>integration-test</phase><goals><goal>test</goal></goals></execution>"));

        assertThat(TestExecution.allOf(project))
                .extracting(TestExecution::name)
                .containsExactly("surefire:slow", "failsafe:default");
    }

    @Test
    void reruns_and_forks_are_replaced_and_separate_classes_stay_separate() throws Exception {
        Xpp3Dom configuration = configured(
                "<rerunFailingTestsCount>3</rerunFailingTestsCount><forkCount>4</forkCount><reuseForks>false</reuseForks><parallel>all</parallel><groups>slow</groups>");

        assertThat(configuration.getChild("rerunFailingTestsCount").getValue()).isEqualTo("0");
        assertThat(configuration.getChild("forkCount").getValue()).isEqualTo("1");
        assertThat(configuration.getChild("parallel")).isNull();
        assertThat(configuration.getChild("groups").getValue()).isEqualTo("slow");
        assertThat(configuration
                        .getChild("systemPropertyVariables")
                        .getChild("sim.processPerClass")
                        .getValue())
                .isEqualTo("true");
    }

    @Test
    void only_the_placeholders_of_goals_that_have_not_run_are_dropped() throws Exception {
        assertThat(configured("<argLine>@{agent} @{failsafeArgLine} -Dfork=${surefire.forkNumber}</argLine>")
                        .getChild("argLine")
                        .getValue())
                .endsWith(" @{agent}  -Dfork=${surefire.forkNumber}");
    }

    @Test
    void replay_omits_the_properties_of_maven_4_unless_the_user_has_passed_them() {
        String command = "Launcher test -Dmaven.user.settings=own.xml";

        assertThat(Stream.of(
                                "maven.user.conf",
                                "maven.user.settings",
                                "session.rootDirectory",
                                "maven.compiler.release",
                                "flavor")
                        .filter(name -> ReactorBuild.isOfUser(name, command)))
                .containsExactly("maven.user.settings", "maven.compiler.release", "flavor");
    }

    @Test
    void packaging_builds_archives_but_no_images() {
        assertThat(Packaging.isArchiving("spring-boot-maven-plugin", "repackage"))
                .isTrue();
        assertThat(Packaging.isArchiving("spring-boot-maven-plugin", "build-image"))
                .isFalse();
        assertThat(Packaging.isArchiving("jib-maven-plugin", "build")).isFalse();
    }

    @Test
    void simulator_adds_no_second_asm_to_the_class_path() throws Exception {
        Xpp3Dom simulator =
                configured("").getChild("additionalClasspathDependencies").getChild(0);

        assertThat(simulator.toString()).contains("ariadne-sim", "<exclusion>", "org.ow2.asm");
    }

    @Test
    void list_of_included_engines_gets_ariadne() throws Exception {
        assertThat(configured("<includeJUnit5Engines><e>jqwik</e></includeJUnit5Engines>")
                        .getChild("includeJUnit5Engines")
                        .getChildren())
                .extracting(Xpp3Dom::getValue)
                .containsExactly("jqwik", "ariadne");
    }

    @Test
    void old_jupiter_is_replaced_together_with_its_engine() throws Exception {
        MavenProject project = project("");
        Artifact api = new DefaultArtifact("org.junit.jupiter", "junit-jupiter-api", "5.3.2", "test", "jar", "", null);
        project.setArtifacts(Set.of(api));
        Xpp3Dom configuration = new Xpp3Dom("configuration");

        assertThat(OldFramework.JUPITER.replace(OldFramework.JUPITER.oldArtifactsOf(project), configuration))
                .get()
                .asString()
                .contains("needs version 5.8");
        assertThat(configuration.toString())
                .contains("org.junit.jupiter:junit-jupiter-api", "junit-jupiter-engine", "junit-platform-launcher");
        assertThat(OldFramework.JUPITER.oldArtifactsOf(project)).isEmpty();
    }

    @Test
    void each_test_of_a_testng_suite_has_its_own_selection_and_parameters(@TempDir Path module) throws Exception {
        Files.writeString(module.resolve("suite.xml"), """
                <!DOCTYPE suite SYSTEM "testng-1.0.dtd">
                <suite name="all">
                  <parameter name="size" value="1"/>
                  <test name="a"><parameter name="size" value="2"/>
                    <classes><class name="p.A"><methods><include name="x"/><include name="y.*"/></methods></class></classes></test>
                  <test name="b"><groups><run><exclude name="slow"/></run></groups><packages><package name="q.r.*"/></packages></test>
                </suite>
                """);
        Xpp3Dom declared = execution("<suiteXmlFiles><file>suite.xml</file></suiteXmlFiles>")
                .configuration();
        List<TestNgSuites.Test> tests = TestNgSuites.of(declared, module);

        assertThat(tests).extracting(TestNgSuites.Test::selection).containsExactly("p.A#x+y*", "q/r/**/*");
        Xpp3Dom first = new Xpp3Dom("configuration");
        tests.get(0).applyTo(first);
        assertThat(first.getChild("systemPropertyVariables").getChild("size").getValue())
                .isEqualTo("2");
        Xpp3Dom second = new Xpp3Dom("configuration");
        tests.get(1).applyTo(second);
        assertThat(second.getChild("excludedGroups").getValue()).isEqualTo("slow");

        Files.writeString(module.resolve("suite.xml"), "<suite><method-selectors/></suite>");
        assertThatThrownBy(() -> TestNgSuites.of(declared, module)).hasMessageContaining("has method selectors");
    }

    private static Xpp3Dom configured(String configuration) throws Exception {
        Properties properties = new Properties();
        properties.setProperty("agent", "-javaagent:x");
        return SurefireConfiguration.of(
                execution(configuration), properties, new JvmOptions(null, List.of()), Map.of(), "1");
    }

    private static TestExecution execution(String configuration) throws Exception {
        return TestExecution.allOf(project(plugin(
                        "surefire",
                        "<execution><goals><goal>test</goal></goals><configuration>" + configuration
                                + "</configuration></execution>")))
                .get(0);
    }

    private static String plugin(String name, String executions) {
        return "<plugin><artifactId>maven-" + name + "-plugin</artifactId><executions>" + executions
                + "</executions></plugin>";
    }

    private static MavenProject project(String plugins) throws Exception {
        return new MavenProject(new MavenXpp3Reader()
                .read(new StringReader("<project><build><plugins>" + plugins + "</plugins></build></project>")));
    }
}
