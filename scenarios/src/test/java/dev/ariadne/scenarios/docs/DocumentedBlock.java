package dev.ariadne.scenarios.docs;

import dev.ariadne.scenarios.run.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A code block in the docs: either fenced, with or without a language, or indented by four spaces. Its text omits the Java imports. */
public record DocumentedBlock(String page, int line, String language, List<String> imports, String text) {
    static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?([\\w.]+);\n+");

    static final Path TOP = Launcher.checkout().orElseThrow();

    private static final String INDENT = "    ";
    private static final String FENCE = "```";

    /** Returns all user-facing pages. */
    static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(TOP.resolve("README.md"), TOP.resolve("CONTRIBUTING.md")));
        try (Stream<Path> docs = Files.list(TOP.resolve("docs"))) {
            docs.filter(page -> page.toString().endsWith(".md")).sorted().forEach(pages::add);
        }
        Stream.of(
                        ".ci/release/README.md",
                        "kvstore/README.md",
                        "scenarios/README.md",
                        "scenarios/examples/orders/README.md",
                        "scenarios/systems/bugs.md",
                        "scenarios/systems/zookeeper/README.md")
                .map(TOP::resolve)
                .forEach(pages::add);
        return pages;
    }

    /** Returns the file name of a page in the manual, and the path from the checkout for any other page. */
    static String name(Path page) {
        Path file = page.toAbsolutePath().normalize();
        return (file.startsWith(TOP.resolve("docs")) ? file.getFileName() : TOP.relativize(file))
                .toString()
                .replace('\\', '/');
    }

    public static List<DocumentedBlock> of(Path page) {
        List<DocumentedBlock> blocks = new ArrayList<>();
        List<String> lines = linesOf(page);
        for (int i = 0; i < lines.size(); i++) {
            int begin = i;
            if (lines.get(i).startsWith(FENCE)) {
                do {
                    i++;
                } while (!lines.get(i).equals(FENCE));
                String language = lines.get(begin).substring(FENCE.length());
                blocks.add(block(page, begin + 1, language, lines.subList(begin + 1, i)));
            } else if (lines.get(i).startsWith(INDENT)) {
                while (i + 1 < lines.size() && goesOn(lines.get(i + 1))) {
                    i++;
                }
                blocks.add(block(page, begin, "", lines.subList(begin, i + 1)));
            }
        }
        return blocks;
    }

    private static List<String> linesOf(Path page) {
        try {
            return Files.readAllLines(page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean goesOn(String line) {
        return line.isEmpty() || line.startsWith(INDENT);
    }

    private static DocumentedBlock block(Path page, int begin, String language, List<String> lines) {
        String text = String.join("\n", lines).stripTrailing().stripIndent();
        List<String> imports =
                IMPORT.matcher(text).results().map(found -> found.group(1)).toList();
        return new DocumentedBlock(
                name(page), begin + 1, language, imports, IMPORT.matcher(text).replaceAll(""));
    }

    @Override
    public String toString() {
        return page + ":" + line + " " + text.lines().findFirst().orElse("");
    }
}
