package dev.ariadne.sim.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildToolTest {
    @TempDir
    Path root;

    private Path project(String folder, String pom) throws IOException {
        Path path = Files.createDirectories(root.resolve(folder));
        Files.writeString(path.resolve("pom.xml"), pom);
        return path;
    }

    @Test
    void replay_starts_from_the_outermost_build_that_has_the_project_as_a_module() throws IOException {
        project("", "<module>group/parent</module> <module> plain/pom.xml </module>");
        project("group/parent", "<module>child</module>");
        assertThat(BuildTool.outermostPom(project("group/parent/child", ""))).isEqualTo(root);
        assertThat(BuildTool.outermostPom(project("plain", ""))).isEqualTo(root);
        Path example = project("plain/example", "");
        assertThat(BuildTool.outermostPom(example)).isEqualTo(example);
    }
}
