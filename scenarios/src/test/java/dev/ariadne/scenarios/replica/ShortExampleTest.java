package dev.ariadne.scenarios.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.replica.Replica;
import dev.ariadne.scenarios.docs.DocumentedBlock;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the example of {@link Replica} with which {@code docs/raft.md} begins. */
class ShortExampleTest {
    @Test
    @OnMachine
    void replica_applies_a_command_and_reads_its_effect() throws IOException {
        var members = List.of("localhost:7000"); // one address for each node
        try (var node = Replica.start(new Tally(), Path.of("data"), 1, members)) {
            node.execute(Tally.ONE).join(); // applied at most once
            assertThat(node.read(Tally::count).join()).isEqualTo(1); // linearizable
        }
    }

    @Test
    void the_manual_shows_the_code_of_this_test() {
        Path source = Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java");
        DocumentedBlock first = DocumentedBlock.of(Path.of("../docs/raft.md")).get(0);
        assertThat(source).content().containsIgnoringWhitespaces(first.text());
    }
}
