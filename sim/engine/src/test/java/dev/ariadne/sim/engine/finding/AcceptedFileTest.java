package dev.ariadne.sim.engine.finding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceptedFileTest {
    @TempDir
    Path top;

    private Path write(byte[] bytes) throws IOException {
        return Files.write(top.resolve(AcceptedFile.NAME), bytes);
    }

    @Test
    void entries_of_version_0_7_0_become_findings_and_keep_their_comments() throws IOException {
        Path file = write("""
                # The known problems of this project's tests under Ariadne. -Dsim.accept updates this file.
                # flaky: the test may fail on some runs. not-simulated: a plain JVM decides. no-verdict: the test is skipped.
                # finding: a known bug that a @SimTest finds. Any other finding still fails that test.
                # Ticket 7
                flaky a.ATest#rare  # found by a hunt
                not-simulated a.JniTest#loads  # It calls a native method.
                no-verdict a.MailTest#*
                finding requests 3fa2c1-9b0e in=shop  # Wrong data
                """.getBytes(UTF_8));
        List<AcceptedFinding> before = new AcceptedFile(top).findings();

        AcceptedFile.update(top, contents -> {});

        assertThat(file).hasContent("""
                # The known problems of this project's tests under Ariadne. -Dsim.accept updates this file.
                # Each line accepts one finding of a test. Any other finding still fails that test.
                # Ticket 7
                # not-simulated a.JniTest#loads  # It calls a native method.
                finding a.ATest#rare 41a24b-*  # found by a hunt
                finding a.MailTest#* 13953b-*
                finding requests 3fa2c1-9b0e in=shop  # Wrong data
                """);
        assertThat(new AcceptedFile(top).findings()).isEqualTo(before);
    }

    @Test
    void file_is_read_as_editors_on_windows_save_it() throws IOException {
        String text = "finding\ta.ATest#x 3fa2c1-9b0e \r\n\r\nno-verdict a.ATest#y\r\n";
        for (byte[] bytes : List.of(("\ufeff" + text).getBytes(UTF_8), text.getBytes(UTF_16))) {
            write(bytes);

            assertThat(new AcceptedFile(top).findings())
                    .map(AcceptedFinding::test)
                    .containsExactly("a.ATest#x", "a.ATest#y");
        }
    }

    @Test
    void rewriting_keeps_the_comments_of_a_file_with_byte_order_marks() throws IOException {
        Path file = write("# Zürich\r\n\ufefffinding ATest.x 3fa2c1-9b0e  # café\r\n".getBytes(UTF_16));

        AcceptedFile.update(top, contents -> {});

        assertThat(Files.readString(file)).endsWith("\n# Zürich\nfinding ATest.x 3fa2c1-9b0e  # café\n");
    }

    @Test
    void file_with_malformed_bytes_opens_but_is_not_rewritten() throws IOException {
        byte[] bytes = "\nfinding ATest.x 3fa2c1-9b0e  # café\n".getBytes(ISO_8859_1);
        Path file = write(bytes);

        assertThat(new AcceptedFile(top).findings()).hasSize(1);
        assertThatThrownBy(() -> AcceptedFile.update(top, contents -> {}))
                .hasMessage("Cannot update " + file + ": line 2: the text is not valid UTF-8; save the file as UTF-8");
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void malformed_line_is_rejected_with_its_number() throws IOException {
        write("\nflakey a.ATest#x\n".getBytes(UTF_8));

        assertThatThrownBy(() -> new AcceptedFile(top))
                .hasMessageContaining("ariadne-accepted.txt, line 2: 'flakey a.ATest#x' is not a valid entry");
    }
}
