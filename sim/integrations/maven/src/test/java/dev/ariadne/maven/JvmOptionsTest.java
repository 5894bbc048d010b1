package dev.ariadne.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmOptionsTest {
    @Test
    void the_projects_own_options_come_last() {
        assertThat(new JvmOptions(null, List.of("a@b.org")).before("@{argLine} -Xmx1g"))
                .endsWith("-XX:+UseParallelGC @{argLine} -Xmx1g");
    }

    @Test
    void no_collector_is_added_if_the_project_may_have_chosen_one() {
        assertThat(List.of(
                        new JvmOptions(null, List.of()).before("-XX:+UseZGC"),
                        new JvmOptions(null, List.of()).before("-ea @options.txt"),
                        new JvmOptions(null, List.of("-XX:+UseG1GC")).before("${gc}")))
                .noneMatch(options -> options.contains("Parallel"));
    }

    @Test
    void the_agent_is_passed_unless_the_jvm_cannot_parse_its_path(@TempDir Path folder) throws IOException {
        File spaced = Files.createFile(folder.resolve("a b.jar")).toFile();
        File withEquals = Files.createFile(folder.resolve("a=b.jar")).toFile();

        assertThat(new JvmOptions(spaced, List.of()).before("")).contains("\"-javaagent:" + spaced + "\"");
        assertThat(new JvmOptions(withEquals, List.of()).before("")).doesNotContain("-javaagent");
    }
}
