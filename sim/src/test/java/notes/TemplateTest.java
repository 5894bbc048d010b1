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
        assertThat(javaOf("docs/first-test.md"))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(template).contains(block));
    }

    @Test
    void the_readme_shows_the_code_of_its_example() throws IOException {
        Path test = top.resolve("scenarios/examples/workloads/src/test/java/notes/PowerLossTest.java");
        String code = unspaced(Files.readString(test));
        assertThat(javaOf("README.md"))
                .singleElement()
                .satisfies(block -> assertThat(code).contains(block));
    }

    @Test
    void the_workload_guide_shows_the_code_of_the_examples() throws IOException {
        Path sources = top.resolve("scenarios/examples/workloads/src");
        String guide = Files.readString(top.resolve("docs/workloads.md"));
        for (String file : List.of(
                "main/java/echo/EchoClient.java",
                "test/java/echo/EchoClientTest.java",
                "test/java/shop/ShopTest.java",
                "test/java/notes/NoteWorkloadTest.java")) {
            String code = Files.readString(sources.resolve(file));
            assertThat(guide).containsIgnoringWhitespaces(code.substring(code.indexOf("import ")));
        }
    }

    @Test
    void the_cluster_guide_shows_the_code_of_the_examples() throws IOException {
        Path test = top.resolve("scenarios/examples/clusters/src/test/java/examples/RatisTest.java");
        String code = unspaced(Files.readString(test));
        assertThat(javaOf("docs/clusters.md"))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(code).contains(block));
    }

    @Test
    void the_orders_guide_shows_the_test_which_has_at_most_40_lines() throws IOException {
        String test = Files.readString(top.resolve("scenarios/examples/orders/src/test/java/orders/OrdersTest.java"));
        assertThat(test.lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(test).doesNotContainIgnoringCase("bug");
        assertThat(unspaced(test)).contains(javaOf("docs/spring-boot.md").get(0));
    }

    /** Returns the Java blocks of a page, without imports and whitespace. */
    private List<String> javaOf(String page) throws IOException {
        return JAVA.matcher(Files.readString(top.resolve(page)))
                .results()
                .map(block -> unspaced(block.group(1)))
                .toList();
    }

    private static String unspaced(String code) {
        return code.replaceAll("\\s", "");
    }

    private String code(String file) throws IOException {
        String text = Files.readString(top.resolve(file));
        return text.substring(Math.max(text.indexOf("class Note"), text.indexOf("record Note")));
    }
}
