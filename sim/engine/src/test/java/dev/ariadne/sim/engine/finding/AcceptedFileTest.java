package dev.ariadne.sim.engine.finding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.Facts;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
                # Each entry accepts one finding of a test. Its facts let later versions of Ariadne migrate it.
                # Ticket 7
                # not-simulated a.JniTest#loads  # It calls a native method.
                finding requests 3fa2c1-9b0e in=shop  # Wrong data
                # Version 0.7.0 wrote the entries above.
                finding a.ATest#rare 41a24b-*  # found by a hunt
                finding a.MailTest#* 13953b-*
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

        assertThat(Files.readString(file)).endsWith("\r\n# Zürich\r\nfinding ATest.x 3fa2c1-9b0e  # café\r\n");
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

    private static String randomText(Random random) {
        List<String> pieces = List.of(
                "\n",
                "\r\n",
                "\r",
                "\u0085",
                "\u2028",
                "\ufeff",
                "\0",
                "\t",
                "#",
                " # ",
                "\"",
                "'",
                "\\",
                "\\n",
                "$1",
                "}",
                "é",
                "\ud83d\ude00",
                "\ud83d",
                " ",
                "word".repeat(9),
                "\nfinding T.y 000000-0000",
                " in=x",
                "# format 4, facts of ");
        return random.ints(random.nextInt(12), 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
    }

    @Test
    void any_text_survives_a_rewrite_and_a_merge_that_reorders_the_lines() throws IOException {
        Random random = new Random(1);
        Map<FindingId, Facts> facts = new HashMap<>();
        AcceptedFile written = AcceptedFile.update(top, file -> {
            for (int i = 0; i < 300; i++) {
                FindingId id = FindingId.of("place " + i, "");
                List<String> origins =
                        Stream.generate(() -> randomText(random)).limit(i % 3).toList();
                facts.put(id, new Facts(randomText(random), randomText(random), randomText(random), origins, ""));
                file.addFinding(new AcceptedFinding("T.x", id, Set.of(), "m"), List.of(), randomText(random));
                file.putFacts(id, facts.get(id));
            }
        });
        Path file = top.resolve(AcceptedFile.NAME);
        String text = Files.readString(file);
        List<String> lines = new ArrayList<>(text.lines().toList());
        assertThat(lines).hasSize(2 + 2 * facts.size());
        Collections.shuffle(lines, random);
        write(("\ufeff" + String.join("\r\n", lines)).getBytes(UTF_8));

        AcceptedFile read = AcceptedFile.update(top, unchanged -> {});

        assertThat(read.findings()).hasSameSizeAs(facts.keySet()).isEqualTo(written.findings());
        facts.forEach((id, expected) -> assertThat(read.factsOf(id)).contains(expected));
        assertThat(Files.readString(file)).isEqualTo(text.replace("\n", "\r\n"));
    }

    @Test
    void corrupt_line_is_rejected_or_opens() throws IOException {
        String text = "finding T.x 3fa2c1-9b0e in=m # c\n# format 4, facts of 3fa2c1-9b0e: "
                + "{\"check\":\"c\",\"place\":\"p\",\"evidence\":\"e\",\"origins\":[\"o\"]}";
        Random random = new Random(2);
        for (int i = 0; i < 500; i++) {
            int start = random.nextInt(text.length());
            write(new StringBuilder(text)
                    .replace(start, start + random.nextInt(4), randomText(random))
                    .toString()
                    .getBytes(UTF_8));

            assertThat(catchThrowable(() -> new AcceptedFile(top)))
                    .matches(thrown -> thrown == null || thrown instanceof BadSettingException);
        }
    }

    @Test
    void secret_reaches_neither_the_comment_nor_the_facts_nor_the_id() throws IOException {
        // The wording of a message drops the last letter of this value, so that no mask would recognize it.
        String secret = "QwxzvKplmRtysdfgHjks";
        AssertionError thrown = new AssertionError("x".repeat(75) + " rejected " + secret + " " + "y".repeat(99));
        SeedFailure failure = new SeedFailure(1, "", new Violation("AssertionError", 0, thrown.getMessage()), thrown);
        FindingId unmasked = FindingId.of(failure);
        Secrets.learn("password", secret);
        FindingId id = FindingId.of(failure);

        AcceptedFile.update(top, file -> {
            file.addFinding(
                    new AcceptedFinding("T.x", id, Set.of(), "m"), List.of(), "a".repeat(10) + thrown.getMessage());
            file.putFacts(id, id.facts().orElseThrow());
        });

        assertThat(id).isEqualTo(unmasked);
        assertThat(top.resolve(AcceptedFile.NAME))
                .content()
                .contains("facts of " + id)
                .doesNotContain("Qwxzv");
    }

    @Test
    void entry_that_a_merge_has_repeated_keeps_both_comments() throws IOException {
        Path file = write("finding T.x 3fa2c1-9b0e # ours\nfinding T.x 3fa2c1-9b0e # theirs".getBytes(UTF_8));

        AcceptedFile.update(top, unchanged -> {});

        assertThat(file).content().endsWith("\nfinding T.x 3fa2c1-9b0e  # ours; theirs\n");
    }

    @Test
    void malformed_line_is_rejected_with_its_number() throws IOException {
        write("\nflakey a.ATest#x\n".getBytes(UTF_8));

        assertThatThrownBy(() -> new AcceptedFile(top))
                .hasMessageContaining("ariadne-accepted.txt, line 2: 'flakey a.ATest#x' is not a valid entry");
    }
}
