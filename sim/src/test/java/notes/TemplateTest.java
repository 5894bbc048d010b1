package notes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the template equals this package, except for the line that fixes its bug, and that the docs show real code. */
class TemplateTest {
    private static final String FIX = "                    notes.getFD().sync();\n";

    private static final Pattern JAVA = Pattern.compile("(?s)```java\n(?:import [^\n]*\n+)*(.*?)```\n");

    private final Path top = Path.of(System.getProperty("ariadne.top"));

    @Test
    void its_service_lacks_one_line() throws IOException {
        String ours = code("sim/src/test/java/notes/NoteServer.java");
        assertThat(ours).contains(FIX);
        assertThat(code("template/src/main/java/notes/NoteServer.java")).isEqualTo(ours.replace(FIX, ""));
    }

    @Test
    void its_test_is_ours() throws IOException {
        assertThat(code("template/src/test/java/notes/NoteServerTest.java"))
                .isEqualTo(code("sim/src/test/java/notes/NoteServerTest.java"));
        assertThat(code("template/src/main/java/notes/NoteClient.java"))
                .isEqualTo(code("sim/src/test/java/notes/NoteClient.java"));
    }

    @Test
    void the_docs_show_its_code() throws IOException {
        String template = unspaced(Files.readString(top.resolve("template/src/main/java/notes/NoteServer.java"))
                + Files.readString(top.resolve("template/src/test/java/notes/NoteServerTest.java")));
        for (String page : List.of("README.md", "docs/first-test.md")) {
            List<String> shown = JAVA.matcher(Files.readString(top.resolve(page)))
                    .results()
                    .map(block -> unspaced(block.group(1)))
                    .toList();
            assertThat(shown)
                    .isNotEmpty()
                    .allSatisfy(block -> assertThat(template).contains(block));
        }
    }

    @Test
    void the_cluster_guide_shows_the_code_of_the_examples() throws IOException {
        Path examples = top.resolve("scenarios/examples/clusters/src/test/java/examples");
        String code = unspaced(Files.readString(examples.resolve("RatisTest.java"))
                + Files.readString(examples.resolve("KafkaTest.java")));
        assertThat(JAVA.matcher(Files.readString(top.resolve("docs/clusters.md")))
                        .results())
                .hasSize(3)
                .allSatisfy(block -> assertThat(code).contains(unspaced(block.group(1))));
    }

    @Test
    void the_orders_guide_shows_the_test_which_has_at_most_40_lines() throws IOException {
        String test = Files.readString(top.resolve("scenarios/examples/orders/src/test/java/orders/OrdersTest.java"));
        assertThat(test.lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(test).doesNotContainIgnoringCase("bug");
        String shown = JAVA.matcher(Files.readString(top.resolve("docs/spring-boot.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(unspaced(test)).contains(unspaced(shown));
    }

    private static String unspaced(String code) {
        return code.replaceAll("\\s", "");
    }

    private String code(String file) throws IOException {
        String text = Files.readString(top.resolve(file));
        return text.substring(Math.max(text.indexOf("class Note"), text.indexOf("record Note")));
    }
}
