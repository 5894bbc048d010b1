package dev.ariadne.sim.suite.summary;

import dev.ariadne.sim.story.JsonText;
import dev.ariadne.sim.suite.summary.AcceptedTests.Stale;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts and ranks the results of test JVMs, and formats them as text and as JSON. */
final class Summary {
    static final String STALE_HEADING = "Stale entries in " + AcceptedTests.FILE;
    static final String DIFFERENCES_HEADING = "Containers that differ from their images";

    /** The text lists at most this many tests under each heading. The page and the JSON list all. */
    static final int LISTED_MAX = 20;

    /** Increase it only if a member is removed or changes its meaning. */
    private static final int VERSION = 1;

    /** @param module empty if the summary has only one module */
    record Entry(String module, TestResult result) {
        String title() {
            return (module.isEmpty() ? "" : module + ": ") + result.name();
        }

        String frequency() {
            return result.outcome().isFlaky()
                    ? " (" + number(result.failedRuns()) + " of " + Quantities.count(result.runs(), "run") + ")"
                    : "";
        }
    }

    final List<Stale> stale;
    final AdviceSummary advice;
    final RequestSummary requests;
    private final List<JvmResults> jvms;
    private final List<Entry> entries = new ArrayList<>();

    Summary(List<JvmResults> jvms, List<Stale> stale) {
        this.jvms = jvms;
        this.stale = stale;
        advice = new AdviceSummary(jvms);
        requests = new RequestSummary(jvms);
        boolean hasModules = jvms.stream().map(JvmResults::module).distinct().count() > 1;
        jvms.forEach(jvm -> jvm.tests().forEach(test -> entries.add(new Entry(hasModules ? jvm.module() : "", test))));
    }

    static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private long count(Predicate<TestResult> condition) {
        return entries.stream().map(Entry::result).filter(condition).count();
    }

    private static String optional(String label, long count) {
        return count == 0 ? "" : " " + label + ": " + number(count) + ".";
    }

    long failures() {
        return count(TestResult::failsBuild);
    }

    boolean hasSimulated() {
        return jvms.stream().anyMatch(JvmResults::hasSimulated);
    }

    /** Returns the sentence that fails a build which has checked nothing, or an empty string. */
    String lack() {
        if (!hasSimulated()) {
            return BuildReport.NOTHING_SIMULATED;
        }
        return requests.hasCheckedNothing() ? RequestResults.NOTHING_CHECKED : "";
    }

    String counts() {
        long simulated = count(TestResult::isSimulated);
        long passed = count(result -> result.outcome() == Outcome.PASSED);
        return "Ariadne simulated " + number(simulated) + " of " + Quantities.count(entries.size(), "test") + ": "
                + number(passed) + " passed, and " + number(simulated - passed) + " failed."
                + optional("Passed on a plain JVM", count(result -> result.outcome() == Outcome.NOT_SIMULATED))
                + optional(
                        "Failed on a plain JVM",
                        count(result -> result.outcome() == Outcome.FAILED && !result.isSimulated()))
                + optional("No verdict", count(result -> result.outcome() == Outcome.NO_VERDICT))
                + optional("Disabled or aborted", count(result -> result.outcome() == Outcome.SKIPPED))
                + optional("Accepted", count(TestResult::isAccepted))
                + optional(
                        "Further tests with @SimTest or @OnMachine",
                        jvms.stream().mapToLong(JvmResults::annotatedTests).sum())
                + " Runs: "
                + number(entries.stream()
                        .mapToLong(entry -> entry.result().runs())
                        .sum()) + ".";
    }

    /** Returns the sentences that say which failures of an ordinary build this build can miss, or nothing if a plain JVM has checked every test. */
    Optional<String> gaps() {
        List<String> parts = new ArrayList<>();
        for (PlainRun kind : PlainRun.values()) {
            long tests = count(result -> result.plainRun() == kind);
            if (tests > 0 && !kind.description.isEmpty()) {
                parts.add(Quantities.count(tests, "test") + " " + kind.description);
            }
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Not checked on a plain JVM: " + String.join(", ", parts)
                                + ". A machine can miss data races, slow code, leaks, and dependence on the charset or on the order of files.");
    }

    /** Groups the entries that have a problem or a warning, unless they are accepted. Within a group, the test that fails most often is first. */
    Map<Outcome, List<Entry>> ranked() {
        return entries.stream()
                .filter(entry -> !entry.result().outcome().heading.isEmpty()
                        && !entry.result().isAccepted())
                .filter(entry -> entry.result().outcome() != Outcome.PASSED
                        || !entry.result().replay().isEmpty())
                .sorted(Comparator.comparingDouble(
                        entry -> -(double) entry.result().failedRuns()
                                / Math.max(1, entry.result().runs())))
                .collect(Collectors.groupingBy(entry -> entry.result().outcome(), TreeMap::new, Collectors.toList()));
    }

    List<Entry> accepted() {
        return entries.stream().filter(entry -> entry.result().isAccepted()).toList();
    }

    List<String> differences() {
        return jvms.stream()
                .flatMap(jvm -> jvm.differences().stream())
                .distinct()
                .sorted()
                .toList();
    }

    String text() {
        StringBuilder text = new StringBuilder(counts() + "\n");
        gaps().ifPresent(sentences -> text.append(sentences + "\n"));
        ranked().forEach((outcome, group) -> {
            text.append(outcome.heading + "\n");
            for (Entry entry : group.subList(0, Math.min(group.size(), LISTED_MAX))) {
                TestResult result = entry.result();
                text.append("  " + entry.title() + entry.frequency() + "\n    " + result.reason() + "\n");
                text.append(result.message().isEmpty() ? "" : "    " + result.message() + "\n");
                text.append(result.replay().isEmpty() ? "" : "    Replay: " + result.replay() + "\n");
                result.otherCauses()
                        .forEach(other -> text.append(
                                "    Another cause: " + other.reason() + "\n    Replay: " + other.replay() + "\n"));
            }
            text.append(
                    group.size() > LISTED_MAX
                            ? "  The page lists " + number(group.size() - LISTED_MAX) + " more.\n"
                            : "");
        });
        text.append(stale.isEmpty() ? "" : STALE_HEADING + "\n");
        stale.forEach(
                entry -> text.append("  " + entry.category() + " " + entry.test() + "\n    " + entry.reason() + "\n"));
        text.append(differences().isEmpty() ? "" : DIFFERENCES_HEADING + "\n");
        differences().forEach(sentence -> text.append("  " + sentence + "\n"));
        return text + advice.text() + requests.text();
    }

    String json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "ariadne-summary");
        json.put("version", VERSION);
        json.put("status", failures() == 0 && lack().isEmpty() ? "passed" : "failed");
        json.put("simulated", count(TestResult::isSimulated));
        json.put("failures", failures());
        json.put(
                "tests",
                jvms.stream()
                        .flatMap(jvm -> jvm.tests().stream().map(test -> json(jvm.module(), test)))
                        .toList());
        json.put(
                "stale",
                stale.stream()
                        .map(entry -> new TreeMap<>(
                                Map.of("category", entry.category(), "test", entry.test(), "reason", entry.reason())))
                        .toList());
        json.put("differences", differences());
        if (advice.isPresent()) {
            json.put("advice", advice.json());
        }
        if (requests.isPresent()) {
            json.put("requests", requests.json());
        }
        return JsonText.indented(json);
    }

    private static Map<String, Object> json(String module, TestResult result) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("module", module);
        json.put("test", result.key());
        json.put("outcome", result.outcome().label());
        json.put("simulated", result.isSimulated());
        json.put("accepted", result.isAccepted());
        json.put("runs", result.runs());
        json.put("failedRuns", result.failedRuns());
        json.put("reason", result.reason());
        json.put("message", result.message());
        json.put("replay", result.replay());
        json.put("page", result.page());
        json.put("plainJvm", result.plainRun().label());
        if (!result.otherCauses().isEmpty()) {
            json.put(
                    "otherCauses",
                    result.otherCauses().stream()
                            .map(other -> new TreeMap<>(Map.of("reason", other.reason(), "replay", other.replay())))
                            .toList());
        }
        json.entrySet()
                .removeIf(member ->
                        member.getValue().equals("") && !member.getKey().equals("module"));
        return json;
    }
}
