package example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/raft.md} shows the code of the examples. {@code .ci/checks/template} runs the counter. */
class RaftPageTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(.*?)```\n");

    @Test
    void page_shows_the_example_code() throws IOException {
        Path top = Path.of(System.getProperty("ariadne.top", ".."));
        Path counter = top.resolve("scenarios/examples/counter/src");
        String code = unspaced(Files.readString(counter.resolve("main/java/counter/Counter.java"))
                + Files.readString(counter.resolve("main/java/counter/CounterServer.java"))
                + Files.readString(counter.resolve("test/java/counter/CounterTest.java"))
                + Files.readString(top.resolve("raft/src/test/java/example/CoreTest.java")));
        List<String> shown = BLOCK.matcher(Files.readString(top.resolve("docs/raft.md")))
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
