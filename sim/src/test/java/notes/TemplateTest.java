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

    /** The script {@code .ci/checks/template} runs the guide's first block, and {@code TutorialTest} checks the later ones. */
    @Test
    void the_guide_shows_the_template_its_fix_and_a_workload() throws IOException {
        List<String> blocks = javaOf("docs/guide.md");
        assertThat(unspaced(Files.readString(top.resolve("template/src/test/java/notes/NoteServerTest.java"))))
                .contains(blocks.get(1));
        assertThat(blocks.get(2)).isEqualTo(unspaced(FIX));
        assertThat(example("notes/PowerLossTest.java")).contains(blocks.get(3));
    }

    @Test
    void the_readme_shows_the_code_of_its_examples() throws IOException {
        List<String> blocks = javaOf("README.md");
        assertThat(blocks).hasSize(2);
        assertThat(javaOf("docs/guide.md").get(0)).contains(blocks.get(0));
        assertThat(example("notes/PowerLossTest.java")).contains(blocks.get(1));
    }

    /** {@code RequestsModeTest} compares the README's finding with a real report. */
    @Test
    void the_guide_shows_the_request_race_of_the_readme() throws IOException {
        String readme = Files.readString(top.resolve("README.md"));
        int start = readme.indexOf("Wrong data");
        assertThat(top.resolve("docs/guide.md"))
                .content()
                .contains(readme.substring(start, readme.indexOf("```", start)));
    }

    @Test
    void the_page_on_scripts_shows_the_code_of_its_example() throws IOException {
        assertThat(example("shop/ShopTest.java"))
                .contains(javaOf("docs/http-scripts.md").get(0));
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
    void the_test_of_the_orders_example_has_at_most_40_lines() throws IOException {
        String test = Files.readString(top.resolve("scenarios/examples/orders/src/test/java/orders/OrdersTest.java"));
        assertThat(test.lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(test).doesNotContainIgnoringCase("bug");
    }

    private String example(String test) throws IOException {
        return unspaced(Files.readString(top.resolve("scenarios/examples/workloads/src/test/java/" + test)));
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
