package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.host.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainExampleTest {
    @Test
    void its_test_has_at_most_40_lines() throws IOException {
        assertThat(Files.readAllLines(Path.of("examples/chain/src/test/java/chain/ChainTest.java")))
                .hasSizeLessThanOrEqualTo(40);
    }

    /** With this bug, the head acknowledges a client's latest request when an earlier one commits. */
    @Test
    @Tag("live")
    @Tag("rotated")
    void the_report_of_an_early_acknowledgement_is_short_and_shows_that_message(@TempDir Path directory)
            throws Exception {
        String condition = "state.sessions.get(entry.client()).seq() == entry.seq()";
        assertThat(new ExampleProject("chain").failures("chain.ChainTest", condition, "true", directory))
                .first()
                .asString()
                .containsPattern("\\s(1?\\d|20) operations: \\d+ succeeded")
                .containsPattern("RESULT \\d+ \\d+ .*\\R.*RETURN swap");
    }

    /** With this bug, a client in an empty directory repeats its request numbers, and gets the result of an earlier write. */
    @Test
    @Tag("live")
    @Tag("rotated")
    void its_test_finds_reused_request_numbers(@TempDir Path directory) throws Exception {
        String session = "Long.parseLong(m.text()) << 32";
        String reused = "(long) host.incarnation() << 32";
        assertThat(new ExampleProject("chain").unshrunkFailures("chain.ChainTest", session, reused, directory))
                .anySatisfy(report -> assertThat(report).contains("not linearizable"));
    }

    /** With this bug, a member sends its whole state in one message. */
    @Test
    @Tag("live")
    @Tag("rotated")
    void its_test_finds_an_oversized_snapshot(@TempDir Path directory) throws Exception {
        String pieces = "0 : Snapshot.PIECE_CHARS";
        String whole = "Integer.MAX_VALUE : Integer.MAX_VALUE";
        assertThat(new ExampleProject("chain").firstFailure("chain.LargeStateTest", pieces, whole, directory))
                .singleElement()
                .asString()
                .contains("at most " + Host.MESSAGE_BYTES_MAX + " bytes");
    }
}
