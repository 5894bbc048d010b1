package conformance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The source file of a test with its jtreg tags. This class holds all rules that leave a test out. */
final class TestSource {
    private static final Pattern HEADER = Pattern.compile("@test\\b.*?\\*/", Pattern.DOTALL);
    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^\\s*(/?\\*|//).*");
    private static final Pattern PROCESS = Pattern.compile("ProcessBuilder|ProcessTools|JDKTool|\\.exec\\(");
    private static final Pattern INTERNALS = Pattern.compile(
            "import (static )?(sun|jdk\\.internal|jdk\\.test\\.whitebox)\\.|\"(sun\\.nio\\.\\w+|jdk\\.internal[.\\w]+)\\.[A-Z]");

    /** Matches a string with a domain name, or with an IPv4 address that is not a loopback, wildcard, multicast or broadcast address. */
    private static final Pattern OTHER_HOST = Pattern.compile("\"[^\" \\n]*\\w\\.(com|org|edu|gov|java\\.net)[:/\"]"
            + "|\"(?!127\\.|0\\.|22[4-9]\\.|23\\d\\.|255\\.)\\d+\\.\\d+\\.\\d+\\.\\d+\"");

    /** Matches a {@code @run} tag that needs a JVM of its own: for a heap size, native code, a security policy or a boot class path. */
    private static final Pattern OWN_JVM = Pattern.compile(
            "-Xm[xn]|-XX:Max|/native|policy=|/secure=|-Xbootclasspath|-javaagent|-Djava\\.security\\.manager(?!=allow)");

    private final Path file;
    private final String header;
    private final String code;

    private TestSource(Path file, String header, String code) {
        this.file = file;
        this.header = header;
        this.code = code;
    }

    /** Reads a file. The result is empty if the file is not a test. Of several test descriptions in one file, the first counts. */
    static Optional<TestSource> read(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        Matcher header = HEADER.matcher(text);
        if (!header.find()) {
            return Optional.empty();
        }
        String tags = header.group().replace("*/", "").replaceAll("\\s*\\n\\s*\\**", " ");
        return Optional.of(new TestSource(file, tags, COMMENT_LINE.matcher(text).replaceAll("")));
    }

    /** Returns the rule that leaves this test out, if any. */
    Optional<String> exclusion() {
        if (!tags("ignore").isEmpty() || header.contains("/manual") || header.contains("/fail")) {
            return Optional.of("is disabled, manual or expected to fail");
        } else if (tags("requires").stream().anyMatch(TestSource::excludesLinux)) {
            return Optional.of("is for another operating system");
        } else if (OTHER_HOST.matcher(code).find()) {
            return Optional.of("names another host");
        } else if (PROCESS.matcher(code).find() || header.matches(".*@run +(shell|driver).*")) {
            return Optional.of("starts a process");
        } else if (INTERNALS.matcher(code).find()
                || String.join(" ", tags("modules")).contains("/")
                || header.contains("--add-opens")) {
            return Optional.of("uses JDK internals");
        } else if (name().matches(".*(Loops|Stress).*")
                || file.getParent().endsWith("stress")
                || words("key").contains("stress")) {
            return Optional.of("is a load test");
        } else if (action().isEmpty() || header.contains("os.maxMemory")) {
            return Optional.of("needs a heap size, native code, a security policy or a boot class path");
        }
        return Optional.empty();
    }

    private static boolean excludesLinux(String requirement) {
        return requirement.matches(".*os\\.family *!= *\"linux\".*")
                || (requirement.matches(".*os\\.family *==.*") && !requirement.matches("(?i).*linux.*"));
    }

    /** Returns the words of the first {@code @run} tag that a machine can follow, or an empty list if there is no such tag. */
    List<String> action() {
        List<String> actions = tags("run").stream()
                .filter(action -> action.matches("(main|testng|junit)\\b.*"))
                .toList();
        if (actions.isEmpty()) {
            return List.of("main", name());
        }
        return actions.stream()
                .filter(action -> !OWN_JVM.matcher(action).find())
                .findFirst()
                .map(action -> List.of(action.split("\\s+")))
                .orElse(List.of());
    }

    /** Returns the kind of {@link TestCase}. For jtreg, "junit" means both JUnit 4 and JUnit 5. */
    String kind() {
        String kind = action().get(0).split("/")[0];
        return kind.equals("junit") && code.contains("org.junit.jupiter") ? "jupiter" : kind;
    }

    boolean usesPreviewFeatures() {
        return header.contains("@enablePreview") || header.contains("--enable-preview");
    }

    /** Returns the words of all tags with the given name. */
    List<String> words(String tag) {
        return tags(tag).stream()
                .flatMap(value -> List.of(value.split("\\s+")).stream())
                .toList();
    }

    private List<String> tags(String tag) {
        List<String> values = new ArrayList<>();
        Matcher matcher = Pattern.compile("@" + tag + "\\b([^@]*)").matcher(header);
        while (matcher.find()) {
            values.add(matcher.group(1).strip());
        }
        return values;
    }

    Path file() {
        return file;
    }

    String name() {
        return file.getFileName().toString().replace(".java", "");
    }
}
