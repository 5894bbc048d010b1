package dev.ariadne.sim.suite.summary;

import com.google.common.collect.Sets;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.finding.AcceptedFile.Entry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The tests that a team accepts as flaky, as not simulated, or as having no verdict. */
public final class AcceptedTests {
    public static final String FILE = AcceptedFile.NAME;

    /**
     * An entry that the build has not needed.
     *
     * @param isCertain false if another build may still need the entry, because it tries other seeds or other tests
     */
    record Stale(String category, String test, String reason, boolean isCertain) {}

    private final Path top;
    private Set<Entry> entries;

    /** Reads the {@link AcceptedFile} of a project. */
    public AcceptedTests(Path top) {
        this.top = top;
        entries = new AcceptedFile(top).entries();
    }

    /** An entry with an asterisk covers all methods of its class, because version 0.3.0 wrote such an entry for a parameterized class. */
    public boolean accepts(String test, Outcome outcome) {
        return entries.contains(new Entry(outcome.category, test))
                || entries.contains(new Entry(outcome.category, wildcardOf(test)));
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
        for (Entry entry : Sets.filter(entries, each -> !each.category().equals(AcceptedFile.FINDING))) {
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
        Set<Entry> before = entries;
        entries = AcceptedFile.update(top, file -> {
                    stale(results, false).stream()
                            .filter(Stale::isCertain)
                            .forEach(stale -> file.entries().remove(new Entry(stale.category(), stale.test())));
                    results.stream()
                            .filter(result -> result.outcome().canBeAccepted())
                            .forEach(result ->
                                    file.add(new Entry(result.outcome().category, result.key()), result.reason()));
                })
                .entries();
        return Sets.difference(entries, before).size();
    }
}
