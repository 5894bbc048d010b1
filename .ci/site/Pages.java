import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies the manual into the source folder of an mdBook, and derives the sidebar from the index of the manual. The
 * working directory must be the top of the repository.
 */
final class Pages {
    private static final Path INDEX = Path.of("docs/README.md");
    private static final Path SYSTEMS = Path.of("scenarios/systems");
    private static final Pattern LINK = Pattern.compile("\\[([^]\\n]*)]\\((?![a-z]+:)([^)#\\s]+)(#[^)\\s]*)?\\)");

    private final Path book;

    /** The address under which the repository shows its files, or an empty string if it has no address. */
    private final String sources;

    private final List<Path> files;
    private final Set<Path> listed = new HashSet<>();
    private final StringBuilder sidebar = new StringBuilder();

    private Pages(Path book, String sources) throws IOException {
        this.book = book;
        this.sources = sources;
        try (Stream<Path> docs = Files.walk(INDEX.getParent());
                Stream<Path> systems = Files.walk(SYSTEMS, 3)) {
            Stream<Path> top =
                    Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md").map(Path::of);
            files = Stream.of(top, docs.filter(Files::isRegularFile), systems.filter(Pages::isPage))
                    .flatMap(part -> part)
                    .sorted()
                    .toList();
        }
    }

    /** The arguments are the folder to write, the folder with the Javadoc of each artifact, and {@link #sources}. */
    public static void main(String[] arguments) throws IOException {
        Pages pages = new Pages(Path.of(arguments[0]), arguments[2]);
        pages.copyFiles();
        pages.writeJavadocPage(Path.of(arguments[1]));
        pages.writeSidebar();
    }

    private void copyFiles() throws IOException {
        for (Path file : files) {
            Path copy = book.resolve(nameInBook(file.toString()));
            Files.createDirectories(copy.getParent());
            if (isPage(file)) {
                Matcher links = LINK.matcher(Files.readString(file));
                Files.writeString(copy, links.replaceAll(link -> Matcher.quoteReplacement(rewrite(file, link))));
            } else {
                Files.copy(file, copy);
            }
        }
    }

    /** A link to source code leads to the repository. It becomes plain text if the repository has no address. */
    private String rewrite(Path page, MatchResult link) {
        Path target = page.resolveSibling(link.group(2)).normalize();
        String anchor = link.group(3) == null ? "" : link.group(3);
        if (!Files.exists(target)) {
            return link.group(); // The link checker reports it.
        }
        if (files.contains(target)) {
            return "[%s](%s%s)".formatted(link.group(1), nameInBook(link.group(2)), anchor);
        }
        return sources.isEmpty() ? link.group(1) : "[%s](%s%s%s)".formatted(link.group(1), sources, target, anchor);
    }

    private void writeJavadocPage(Path javadoc) throws IOException {
        StringBuilder page = new StringBuilder("""
                # Javadoc

                Begin with [the ten types that most tests need](javadoc/ariadne-sim/index.html). Each artifact has its own pages and its own search.

                """);
        try (Stream<Path> artifacts = Files.list(javadoc)) {
            artifacts
                    .map(Path::getFileName)
                    .sorted()
                    .forEach(name -> page.append("- [`%s`](javadoc/%s/index.html)\n".formatted(name, name)));
        }
        Files.writeString(book.resolve("javadoc.md"), page);
    }

    private void writeSidebar() throws IOException {
        list("", "Overview", Path.of("README.md"));
        list("", "All pages", INDEX);
        sidebar.append("[Javadoc](javadoc.md)\n");
        for (String line : Files.readAllLines(INDEX)) {
            Matcher link = LINK.matcher(line);
            if (line.startsWith("## ")) {
                sidebar.append('\n').append(line.substring(1)).append("\n\n");
            } else if (line.startsWith("| [") && link.find()) {
                Path page = INDEX.resolveSibling(link.group(2)).normalize();
                list("- ", link.group(1), page);
                if (page.equals(SYSTEMS.resolve("README.md"))) {
                    listSystems();
                }
            }
        }
        Files.writeString(book.resolve("SUMMARY.md"), sidebar);
    }

    /** Lists each system's README, or only the name of its folder if it has none, followed by its bug reports. */
    private void listSystems() throws IOException {
        for (Path page : files) {
            if (page.startsWith(SYSTEMS) && !listed.contains(page)) {
                Path system = SYSTEMS.resolve(SYSTEMS.relativize(page).getName(0));
                Path readme = system.resolve("README.md");
                if (files.contains(readme)) {
                    list("  - ", title(readme), readme);
                } else if (listed.add(readme)) {
                    sidebar.append("  - [%s]()\n".formatted(system.getFileName()));
                }
                list("    - ", title(page), page);
            }
        }
    }

    private static String title(Path page) throws IOException {
        return Files.readAllLines(page).get(0).replaceFirst("^# ", "");
    }

    /** Adds a page to the sidebar once, although the index may link to several of its sections. */
    private void list(String bullet, String title, Path page) {
        if (listed.add(page)) {
            sidebar.append("%s[%s](%s)\n".formatted(bullet, title, nameInBook(page.toString())));
        }
    }

    /** mdBook renders a README as index.html, but does not adjust the links to it. */
    private static String nameInBook(String path) {
        return path.replaceFirst("README\\.md$", "index.md");
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }
}
