package dev.ariadne.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.Jvms;
import dev.ariadne.sim.linux.Linux;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** If the agent cannot run, a command that needs machines prints one sentence and no result. A replay first describes its plan. */
@Tag("live")
@Tag("rotated")
class UnsupportedSystemTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Dos.name=AIX               | fuzz zookeeper --seeds 4  | 0 | cannot simulate machines on AIX
            -Dos.name=AIX               | replay zookeeper --seed 1 | 2 | cannot simulate machines on AIX
            -XX:+DisableAttachMechanism | fuzz zookeeper --seeds 4  | 0 | cannot attach an agent to this JVM
            """)
    void command_ends_with_one_sentence(String option, String arguments, int planLines, String reason)
            throws Exception {
        assertOneSentence(ariadne(option, arguments), planLines, reason);
    }

    /** The sentence names etcd, or else the missing compiler or permission that the tracer needs first. */
    @Test
    void etcd_scenario_without_etcd_ends_with_one_sentence() throws Exception {
        ProcessBuilder builder = ariadne("-Dsim.linux.path=" + folder, "fuzz etcd --seeds 2");
        builder.environment().put("PATH", folder.toString());
        assertOneSentence(builder, 0, Linux.whyUnavailable("sh").isEmpty() ? "The program etcd was not found" : "");
    }

    private ProcessBuilder ariadne(String option, String arguments) {
        return Jvms.of(List.of(option), Main.class, arguments.split(" "))
                .directory(folder.toFile())
                .redirectErrorStream(true);
    }

    private static void assertOneSentence(ProcessBuilder builder, int planLines, String reason) throws Exception {
        Process process = builder.start();

        List<String> lines = process.inputReader().lines().toList();

        assertThat(lines)
                .hasSize(planLines + 1)
                .last()
                .asString()
                .startsWith("ariadne: ")
                .contains(reason);
        assertThat(process.waitFor()).isEqualTo(2);
    }
}
