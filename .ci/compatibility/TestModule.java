import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The test sources and resources of one Maven module in a checkout. */
final class TestModule {
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(//|/?\\*).*");
    private static final Pattern TYPE_NAME = Pattern.compile("\\b((?:[a-z]\\w*\\.)*)([A-Z]\\w*)");
    private static final Pattern TAG = Pattern.compile("(?m)^( *@Tag\\(.*|import .*\\.Tag;)\n");

    final String folder;
    final String artifact;
    final Path directory;

    /** The source files by the names of their classes, including those that a test jar supplies. */
    final Map<String, Path> sources = new TreeMap<>();

    /** The module's own classes that have the name of a test. */
    final List<String> tests;

    private final Map<String, Path> resources = new TreeMap<>();
    private final Map<String, Set<String>> mentions = new HashMap<>();
    private final Map<Path, String> contents = new HashMap<>();

    private TestModule(Path checkout, String folder) {
        this.folder = folder;
        directory = checkout.resolve(folder);
        String pom = read(directory.resolve("pom.xml"));
        artifact = find("(?m)^  <artifactId>(.*)</", pom).get(0);
        sources.putAll(classesIn(directory.resolve("src/test/java")));
        find("<source>(.*/src/test/java)</", pom).forEach(root -> sources.putAll(classesIn(directory.resolve(root))));
        tests = sources.keySet().stream().filter(name -> name.endsWith("Test")).toList();
        for (String other : find("<artifactId>ariadne-(.*)</.*\\s+.*\\s+<type>test-jar<", pom)) {
            classesIn(checkout.resolve(other + "/src/test/java")).forEach(sources::putIfAbsent);
        }
        resources.putAll(filesIn(directory.resolve("src/test/resources")));
        resources.putAll(filesIn(directory.resolve("src/test/clojure")));
    }

    static List<TestModule> allOf(Path checkout) {
        return find("<module>(.*)</", read(checkout.resolve("pom.xml"))).stream()
                .distinct()
                .map(folder -> new TestModule(checkout, folder))
                .toList();
    }

    /** Returns a test and all classes that it names directly or indirectly. Names in strings count, because tests also load classes by name. */
    List<String> withHelpers(String test) {
        List<String> found = new ArrayList<>(List.of(test));
        for (int i = 0; i < found.size(); i++) {
            Set<String> further = new LinkedHashSet<>(mentions.computeIfAbsent(found.get(i), this::mentionedBy));
            found.forEach(further::remove);
            found.addAll(further);
        }
        return found;
    }

    private Set<String> mentionedBy(String name) {
        String ownPackage = name.substring(0, name.lastIndexOf('.') + 1);
        Set<String> names = new TreeSet<>();
        TYPE_NAME
                .matcher(COMMENT.matcher(content(sources.get(name))).replaceAll(""))
                .results()
                .forEach(match -> names.add(match.group(1).isEmpty() ? ownPackage + match.group() : match.group()));
        names.retainAll(sources.keySet());
        return names;
    }

    /** Returns whether another version of this module has the same test with the same helpers and resources. */
    boolean isRepeatedIn(TestModule other, String test) {
        List<String> classes = withHelpers(test);
        return classes.stream().allMatch(name -> isSame(sources.get(name), other.sources.get(name)))
                && resources.keySet().stream()
                        .filter(name -> !isSame(resources.get(name), other.resources.get(name)))
                        .noneMatch(name -> mayRead(classes, name));
    }

    /** A resource belongs to the classes that mention the first part of its path. If no class does so, it may configure all tests. */
    private boolean mayRead(List<String> classes, String resource) {
        String word = resource.split("/", 2)[0];
        return contain(classes.stream(), word) || !contain(sources.keySet().stream(), word);
    }

    private boolean contain(Stream<String> classes, String word) {
        return classes.anyMatch(name -> content(sources.get(name)).contains(word));
    }

    private boolean isSame(Path file, Path other) {
        return other != null && content(file).equals(content(other));
    }

    /** Returns a file without its tags, which only select tests. */
    private String content(Path file) {
        return contents.computeIfAbsent(file, unused -> TAG.matcher(read(file)).replaceAll(""));
    }

    static Map<String, Path> classesIn(Path root) {
        Map<String, Path> classes = new TreeMap<>();
        filesIn(root).forEach((name, file) -> {
            if (name.endsWith(".java")) {
                classes.put(name.substring(0, name.lastIndexOf('.')).replace('/', '.'), file);
            }
        });
        return classes;
    }

    private static Map<String, Path> filesIn(Path root) {
        Map<String, Path> found = new TreeMap<>();
        try (Stream<Path> files = Files.isDirectory(root) ? Files.walk(root) : Stream.empty()) {
            files.filter(Files::isRegularFile)
                    .forEach(file -> found.put(root.relativize(file).toString(), file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Reads any bytes without loss. */
    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
