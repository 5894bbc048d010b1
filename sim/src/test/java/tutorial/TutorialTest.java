package tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

/** Checks that a reader of {@code docs/tutorial.md} gets the output that the page shows. */
class TutorialTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\n(.*?)```\n");
    private static final Pattern VIOLATION = Pattern.compile("Check .* \\(seed (\\d+), .*\n.*");
    private static final String RIGHT = "ask(true, newest.version, newest.value);\n";
    private static final String WRONG = "done(newest); // it is only a read\n";

    private final String tutorial = text(Path.of("../docs/tutorial.md"));
    private final String shown =
            text(Path.of("../scenarios/examples/tutorial/src/test/java/tutorial/RegisterTest.java"));
    private final String right = shown.replace(WRONG, RIGHT);

    @Test
    @Tag("nightly")
    void its_test_is_short_and_finds_nothing_once_it_is_cured(@TempDir Path directory) throws Exception {
        assertThat(shown).containsOnlyOnce(WRONG);
        assertThat(shown.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("/")))
                .hasSizeLessThan(150);
        assertThat(new Launches(compile(right, directory)).failures("is_atomic"))
                .isEmpty();
    }

    @Test
    void the_code_on_its_page_is_a_part_of_it() {
        List<String> pieces = blocks("java");
        assertThat(pieces)
                .hasSizeGreaterThan(1)
                .allSatisfy(piece -> assertThat(shown + right).contains(piece));
        assertThat(pieces).last().asString().contains(RIGHT);
    }

    @Test
    @Tag("nightly")
    void the_reader_finds_the_bug_as_shown(@TempDir Path directory) throws Exception {
        Launches test = new Launches(compile(shown, directory));
        String found = test.report("is_atomic");
        Matcher violation = VIOLATION.matcher(found);
        assertThat(violation.find()).as(found).isTrue();
        assertThat(tutorial)
                .contains(violation.group())
                .contains("-Dtest=RegisterTest#is_atomic -Dsim.seed=" + violation.group(1));
        assertThat(blocks("text").get(0).lines().filter(line -> !line.matches("…|\\w+: .*")))
                .allSatisfy(line -> assertThat(found).contains(line));
        assertThat(test.report("is_atomic", "seed=" + violation.group(1))).startsWith("Check \"no way back\" failed");
        String trace = text(Path.of("target/sim/RegisterTest.is_atomic", violation.group(1) + ".trace"));
        assertThat(blocks("text").get(1).lines().filter(line -> !line.equals("…")))
                .hasSizeGreaterThan(5)
                .allSatisfy(line -> assertThat(trace).contains(line));
    }

    private List<String> blocks(String language) {
        List<String> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(tutorial);
        while (matcher.find()) {
            if (matcher.group(1).equals(language)) {
                blocks.add(matcher.group(2));
            }
        }
        return blocks;
    }

    private static Class<?> compile(String source, Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("RegisterTest.java"), source);
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        directory.toString(),
                        file.toString());
        assertThat(result).isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}).loadClass("tutorial.RegisterTest");
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
