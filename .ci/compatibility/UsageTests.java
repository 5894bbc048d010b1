import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs test classes, and compares the tests that do not pass with the known differences. A skipped test has not passed. */
public final class UsageTests implements TestExecutionListener {
    private static final int MESSAGE_LENGTH_MAX = 2000;

    /** These tests skip some cases in their own releases too, so they pass if their other cases do. */
    private static final Set<String> WITH_SKIPPED_CASES = Set.of(
            "dev.ariadne.checker.transaction.isolation.RecordedTransactionsTest#the_strongest_model_that_holds_is_found");

    private final Set<String> passed = new TreeSet<>();
    private final Map<String, String> others = new TreeMap<>();
    private final Map<String, String> aborted = new TreeMap<>();

    /** The arguments are a file with the known tests, a file for the verdict, and the classes. */
    public static void main(String[] arguments) throws IOException {
        List<String> known = Files.readAllLines(Path.of(arguments[0]));
        List<String> classes = List.of(arguments).subList(2, arguments.length);
        UsageTests results = new UsageTests();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(classes.stream()
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .build(),
                        results);
        results.aborted.keySet().removeIf(test -> WITH_SKIPPED_CASES.contains(test) && results.passed.contains(test));
        results.aborted.forEach(results.others::putIfAbsent);
        results.passed.removeAll(results.others.keySet());
        StringBuilder problems = new StringBuilder();
        results.others.forEach((test, text) -> {
            if (!known.contains(test)) {
                problems.append(test + ": " + text.replace("\n", "\n    ") + "\n");
            }
        });
        known.stream()
                .filter(results.passed::contains)
                .forEach(test -> problems.append(test + " passes; remove it from the known differences\n"));
        classes.stream()
                .filter(type -> Stream.concat(results.passed.stream(), results.others.keySet().stream())
                        .noneMatch(test -> test.split("[#$]", 2)[0].equals(type)))
                .forEach(type -> problems.append(type + " has run no test\n"));
        Files.writeString(
                Path.of(arguments[1]),
                problems + "classes run: " + classes.size() + ", tests passed: " + results.passed.size()
                        + ", did not pass: " + results.others.size() + "\n");
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        others.put(nameOf(test), "skipped: " + reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
            String text = result.getThrowable().map(Throwable::toString).orElse("");
            int half = MESSAGE_LENGTH_MAX / 2;
            Map<String, String> results = result.getStatus() == TestExecutionResult.Status.ABORTED ? aborted : others;
            results.putIfAbsent(
                    nameOf(test),
                    text.length() <= MESSAGE_LENGTH_MAX
                            ? text
                            : text.substring(0, half) + " ... " + text.substring(text.length() - half));
        } else if (test.isTest()) {
            passed.add(nameOf(test));
        }
    }

    private static String nameOf(TestIdentifier test) {
        Object source = test.getSource().orElse(null);
        return source instanceof MethodSource method
                ? method.getClassName() + "#" + method.getMethodName()
                : source instanceof ClassSource type ? type.getClassName() : test.getDisplayName();
    }
}
