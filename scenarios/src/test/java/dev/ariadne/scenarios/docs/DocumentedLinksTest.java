package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links between the pages of the docs. */
class DocumentedLinksTest {
    private static final Path DOCS = DocumentedBlock.TOP.resolve("docs");
    private static final Pattern FENCED = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void every_relative_link_leads_to_an_existing_file_and_heading() throws IOException {
        List<Path> pages = new ArrayList<>(DocumentedBlock.pages());
        pages.add(Path.of("../CHANGELOG.md"));
        Stream.of(
                        "checker",
                        "scenarios/lab",
                        "sim",
                        "sim/computer",
                        "sim/engine",
                        "sim/linux",
                        "sim/servers",
                        "sim/testkit",
                        "sim/tests/conformance")
                .map(module -> Path.of("..", module, "README.md"))
                .forEach(pages::add);
        try (Stream<Path> systems = Files.walk(Path.of("systems"), 3)) {
            systems.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void the_index_links_every_page() throws IOException {
        List<String> linked = links(DOCS.resolve("README.md")).stream()
                .map(link -> link.replaceFirst("#.*", ""))
                .toList();
        assertThat(DocumentedBlock.pages().stream().filter(page -> page.startsWith(DOCS)))
                .map(page -> page.getFileName().toString())
                .filteredOn(page -> !page.equals("README.md"))
                .isNotEmpty()
                .isSubsetOf(linked);
    }

    @Test
    void a_missing_file_or_heading_is_a_broken_link(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("a.md"), """
                # The `Host`'s disk
                [1](a.md) [2](#the-hosts-disk) [3](https://example.org/b.md) [4](b.md) [5](a.md#comment)
                ```
                # comment
                ```
                """);
        assertThat(brokenLinks(page)).containsExactly("b.md", "a.md#comment");
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : links(page)) {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
            if (!Files.exists(target) || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
                broken.add(link);
            }
        }
        return broken;
    }

    private static List<String> links(Path page) throws IOException {
        return RELATIVE_LINK
                .matcher(prose(page))
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    /** Returns the anchors that GitHub generates for the headings of a page. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return FENCED.matcher(Files.readString(page)).replaceAll("");
    }
}
