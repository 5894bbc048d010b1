package dev.ariadne.sim.summary;

import com.google.common.base.Splitter;
import dev.ariadne.sim.run.OutputFolder;
import dev.ariadne.sim.settings.BadSettingException;
import dev.ariadne.sim.text.Abbreviation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The checked-in file of the tests that a team accepts as flaky, as not simulated, or as having no verdict. */
public final class AcceptedTests {
    public static final String FILE = "ariadne-accepted.txt";

    private static final String HEADER = """
            # The known problems of this project's tests under Ariadne. -Dsim.accept updates this file.
            # flaky: the test may fail on some runs. not-simulated: a plain JVM decides. no-verdict: the test is skipped.
            """;

    private static final Pattern LINE =
            Pattern.compile("(flaky|not-simulated|no-verdict)\\s+([^\\s#]+#\\S+)(?:\\s+#\\s*(.*))?");
    private static final int COMMENT_LENGTH_MAX = 160;

    private record Entry(String category, String test) {}

    /**
     * An entry that the build has not needed.
     *
     * @param isCertain false if another build may still need the entry, because it tries other seeds or other tests
     */
    record Stale(String category, String test, String reason, boolean isCertain) {}

    private final Path file;

    /** The entries with their comments. */
    private final Map<Entry, String> entries =
            new TreeMap<>(Comparator.comparing(Entry::test).thenComparing(Entry::category));

    /** The lines that consist of a comment, apart from the header. */
    private final List<String> comments = new ArrayList<>();

    /**
     * Reads the file in the folder of the outermost project, if there is one.
     *
     * @throws BadSettingException if a line is malformed
     */
    public AcceptedTests(Path top) {
        file = top.resolve(FILE);
        List<String> lines = Splitter.onPattern("\\R").trimResults().splitToList(read(file));
        for (int index = 0; index < lines.size(); index++) {
            String text = lines.get(index);
            Matcher line = LINE.matcher(text);
            if (line.matches()) {
                entries.put(new Entry(line.group(1), line.group(2)), line.group(3) == null ? "" : line.group(3));
            } else if (text.startsWith("#") && HEADER.lines().noneMatch(text::equals)) {
                comments.add(text);
            } else if (!text.isEmpty() && !text.startsWith("#")) {
                throw new BadSettingException(
                        file + ", line " + (index + 1) + ": '" + Abbreviation.middle(text, 80)
                                + "' is not a valid entry. Write flaky, not-simulated or no-verdict, and then a test such as com.acme.CartTest#adds.");
            }
        }
    }

    private static String read(Path file) {
        try {
            byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
            boolean isUtf16 =
                    bytes.length > 1 && (bytes[0] & bytes[1] & 0xfe) == 0xfe; // Windows PowerShell writes this encoding
            return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\ufeff", "");
        } catch (IOException e) {
            throw new BadSettingException("Cannot read " + file + ": " + e.getMessage());
        }
    }

    /** An entry with an asterisk covers all methods of its class, because version 0.3.0 wrote such an entry for a parameterized class. */
    public boolean accepts(String test, Outcome outcome) {
        return entries.containsKey(new Entry(outcome.category, test))
                || entries.containsKey(new Entry(outcome.category, wildcardOf(test)));
    }

    private static String wildcardOf(String test) {
        return test.replaceFirst("#.*", "#*");
    }

    /** @param isWholeBuild whether the results are those of all tests, so that a missing test no longer exists */
    List<Stale> stale(List<TestResult> results, boolean isWholeBuild) {
        Map<String, List<TestResult>> byTest = results.stream().collect(Collectors.groupingBy(TestResult::key));
        Map<String, List<TestResult>> byClass =
                results.stream().collect(Collectors.groupingBy(result -> wildcardOf(result.key())));
        List<Stale> stale = new ArrayList<>();
        for (Entry entry : entries.keySet()) {
            // Only a whole build is certain to run all methods of a class.
            List<TestResult> ofClass = isWholeBuild ? byClass.getOrDefault(entry.test(), List.of()) : List.of();
            List<TestResult> own = byTest.getOrDefault(entry.test(), ofClass);
            if (own.isEmpty() && isWholeBuild) {
                stale.add(new Stale(entry.category(), entry.test(), "No test with this name ran.", false));
            } else if (!own.isEmpty()
                    && own.stream()
                            .noneMatch(result -> result.outcome().category.equals(entry.category()))) {
                Outcome outcome = own.get(0).outcome();
                boolean mayRecur = entry.category().equals(Outcome.FLAKY) || outcome != Outcome.PASSED;
                String reason = outcome != Outcome.PASSED
                        ? "Its outcome is now '" + outcome.label() + "'."
                        : mayRecur
                                ? "It passed all its runs. Remove the entry if the test is fixed."
                                : "It is now simulated.";
                stale.add(new Stale(entry.category(), entry.test(), reason, !mayRecur));
            }
        }
        return stale;
    }

    /** Adds the acceptable results to the file, and removes the entries that are certainly stale. Returns the number of new entries. */
    int update(List<TestResult> results) {
        for (Stale stale : stale(results, false)) {
            if (stale.isCertain()) {
                entries.remove(new Entry(stale.category(), stale.test()));
            }
        }
        int before = entries.size();
        for (TestResult result : results) {
            if (result.outcome().canBeAccepted()) {
                String comment = Abbreviation.middle(result.reason().replaceAll("[\\s\\v]+", " "), COMMENT_LENGTH_MAX);
                entries.putIfAbsent(new Entry(result.outcome().category, result.key()), comment);
            }
        }
        StringBuilder text = new StringBuilder(HEADER);
        comments.forEach(comment -> text.append(comment).append('\n'));
        entries.forEach((entry, comment) -> text.append(
                entry.category() + " " + entry.test() + (comment.isEmpty() ? "" : "  # " + comment) + "\n"));
        OutputFolder.write(file, text.toString());
        return entries.size() - before;
    }
}
