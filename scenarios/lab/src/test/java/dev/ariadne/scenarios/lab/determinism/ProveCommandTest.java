package dev.ariadne.scenarios.lab.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.Jvms;
import dev.ariadne.scenarios.cli.Main;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
@Tag("rotated")
class ProveCommandTest {
    @Test
    void unsupported_system_ends_the_command_with_one_sentence() throws Exception {
        Process process = Jvms.of(List.of("-Dos.name=AIX"), Main.class, "prove", "zookeeper", "--seeds", "2")
                .redirectErrorStream(true)
                .start();

        assertThat(process.inputReader().lines())
                .singleElement()
                .asString()
                .startsWith("ariadne: ")
                .contains("cannot simulate machines on AIX");
        assertThat(process.waitFor()).isEqualTo(2);
    }
}
