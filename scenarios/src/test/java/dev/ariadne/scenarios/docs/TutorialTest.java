package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a reader of {@code docs/tutorial.md} gets the output that the page shows. With {@code -Ddocs.update}, the test renews that output. */
class TutorialTest {
    private static final Path PAGE = Path.of("../docs/tutorial.md");
    private static final ExampleProject PROJECT = new ExampleProject("tutorial");
    private static final String WRONG = "query().thenApply(newest -> newest.value());";
    private static final String RIGHT = "query().thenCompose(newest -> store(newest.version(), newest.value()));";

    /** The groups are the violation, the seed, the minimal plan and the events. */
    private static final Pattern REPORT = Pattern.compile(
            "(?s)(Assertion failed [^\\n]*\\(seed (\\d+), .*?\\n)  core .*?\\n\\n(.*?\\n)\\n(The contradicting operations.*?\\n)\\n");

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
        assertThat(blocks("java"))
                .allSatisfy(block -> assertThat(code).containsIgnoringWhitespaces(block))
                .anyMatch(block -> block.contains(RIGHT));
    }

    @Test
    @Tag("nightly")
    void the_fixed_register_passes() throws Exception {
        assertThat(PROJECT.failures("tutorial.RegisterTest", WRONG, RIGHT, directory))
                .isEmpty();
    }

    @Test
    @Tag("nightly")
    void the_reader_finds_the_bug_as_shown() throws Exception {
        String text = PROJECT.failures("tutorial.RegisterTest", WRONG, WRONG, directory)
                .get(0)
                .replace(System.lineSeparator(), "\n");
        Matcher report = REPORT.matcher(text);
        assertThat(report.find()).as(text).isTrue();
        List<String> expected = List.of(
                report.group(1) + "…\n" + report.group(3) + "…\nReplay: mvn test -Dtest=RegisterTest#is_atomic"
                        + " -Dsim.plan=target/sim/RegisterTest.is_atomic/" + report.group(2) + ".plan\n",
                report.group(4));
        if (System.getProperty("docs.update") != null) {
            String page = Files.readString(PAGE);
            List<String> old = blocks("text");
            Files.writeString(PAGE, page.replace(old.get(0), expected.get(0)).replace(old.get(1), expected.get(1)));
        }
        assertThat(blocks("text")).as("renew the page with -Ddocs.update").startsWith(expected.get(0), expected.get(1));
    }

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```\n")
                .matcher(Files.readString(PAGE))
                .results()
                .map((MatchResult block) -> block.group(1))
                .toList();
    }
}
