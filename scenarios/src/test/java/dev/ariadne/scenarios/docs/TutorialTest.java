package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a reader of {@code docs/guide.md} gets the output that it shows for the register. With {@code -Ddocs.update}, the test renews that output. */
class TutorialTest {
    private static final Path PAGE = Path.of("../docs/guide.md");
    private static final ExampleProject PROJECT = new ExampleProject("tutorial");
    private static final String WRONG = "query().thenApply(newest -> newest.value());";
    private static final String RIGHT = "query().thenCompose(newest -> store(newest.version(), newest.value()));";

    /** The groups are the violation and the minimal plan. */
    private static final Pattern REPORT = Pattern.compile(
            "(?s)(Assertion failed [^\\n]*\\(seed \\d+, .*?\\n)  core .*?\\n\\n(.*?\\n)\\nThe contradicting operations");

    @TempDir
    Path directory;

    @Test
    void the_code_on_the_page_is_part_of_the_project() throws IOException {
        StringBuilder shown = new StringBuilder();
        for (Path file : PROJECT.sources()) {
            shown.append(Files.readString(file));
        }
        String code = shown + shown.toString().replace(WRONG, RIGHT);
        assertThat(shown).containsOnlyOnce(WRONG);
        assertThat(Stream.of(section(), Files.readString(Path.of("../docs/event-driven.md")))
                        .flatMap(text -> blocks(text, "java").stream()))
                .allSatisfy(block -> assertThat(code).containsIgnoringWhitespaces(block))
                .anyMatch(block -> block.contains(RIGHT));
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void the_fixed_register_passes() throws Exception {
        assertThat(PROJECT.failures("tutorial.RegisterTest", WRONG, RIGHT, directory))
                .isEmpty();
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void the_reader_finds_the_bug_as_shown() throws Exception {
        String text = PROJECT.failures("tutorial.RegisterTest", WRONG, WRONG, directory)
                .get(0)
                .replace(System.lineSeparator(), "\n");
        Matcher report = REPORT.matcher(text);
        assertThat(report.find()).as(text).isTrue();
        String expected = report.group(1) + "…\n" + report.group(2) + "…\n";
        if (System.getProperty("docs.update") != null) {
            String old = blocks(section(), "text").get(0);
            Files.writeString(PAGE, Files.readString(PAGE).replace(old, expected));
        }
        assertThat(blocks(section(), "text"))
                .as("renew the page with -Ddocs.update")
                .containsExactly(expected);
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void a_new_client_passes_only_with_random_request_numbers() throws Exception {
        String test = "tutorial.NewClientTest";
        String random = "host.draws(\"request\").nextLong()";
        assertThat(PROJECT.failures(test, random, random, directory)).isEmpty();
        assertThat(PROJECT.firstFailure(test, random, "(host.incarnation() - 1L)", directory))
                .singleElement()
                .asString()
                .contains("expected: <7> but was: <0>");
    }

    private static String section() throws IOException {
        String page = Files.readString(PAGE);
        int start = page.indexOf("## A protocol of your own");
        return page.substring(start, page.indexOf("\n## ", start));
    }

    /** Returns the code blocks in a language, without their imports. */
    private static List<String> blocks(String text, String language) {
        return Pattern.compile("(?s)```" + language + "\n(?:import [^\n]*\n+)*(.*?)```\n")
                .matcher(text)
                .results()
                .map((MatchResult block) -> block.group(1))
                .toList();
    }
}
