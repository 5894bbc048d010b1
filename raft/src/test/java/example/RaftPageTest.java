package example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the pages about the Raft library show the code of their examples. Other tests run those examples. */
class RaftPageTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(.*?)```\n");

    @ParameterizedTest
    @CsvSource({"raft.md, counter", "raft-core.md, raft-core"})
    void page_shows_the_example_code(String page, String example) throws IOException {
        Path top = Path.of(System.getProperty("ariadne.top", ".."));
        StringBuilder code = new StringBuilder();
        try (Stream<Path> files = Files.walk(top.resolve("scenarios/examples/" + example + "/src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                code.append(unspaced(Files.readString(file)));
            }
        }
        List<String> shown = BLOCK.matcher(Files.readString(top.resolve("docs/" + page)))
                .results()
                .map(block -> unspaced(block.group(1)))
                .toList();
        assertThat(shown)
                .hasSizeGreaterThan(1)
                .allSatisfy(block -> assertThat(code).contains(block));
    }

    private static String unspaced(String code) {
        return code.replaceAll("\\s", "");
    }
}
