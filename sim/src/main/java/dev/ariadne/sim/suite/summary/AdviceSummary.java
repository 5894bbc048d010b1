package dev.ariadne.sim.suite.summary;

import dev.ariadne.sim.suite.summary.Advice.Coverage;
import dev.ariadne.sim.suite.summary.Advice.Finding;
import dev.ariadne.sim.suite.summary.Advice.State;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Combines the {@link Advice} of a build's test JVMs, and formats it. */
final class AdviceSummary {
    static final String HEADING = "Advice from injected faults, which does not fail the build";

    /** The text names at most this many tests in one sentence. The page and the JSON name all. */
    private static final int NAMED_MAX = 3;

    final List<Finding> findings;
    private final List<Advice> all;
    private final List<Coverage> tests;

    AdviceSummary(List<JvmResults> jvms) {
        all = jvms.stream().flatMap(jvm -> jvm.advice().stream()).toList();
        tests = all.stream().flatMap(advice -> advice.tests().stream()).toList();
        Map<String, Finding> byGroup = new LinkedHashMap<>();
        all.stream()
                .flatMap(advice -> advice.findings().stream())
                .forEach(finding -> byGroup.merge(finding.group(), finding, (first, next) -> first.plus(next.runs())));
        findings = List.copyOf(byGroup.values());
    }

    boolean isPresent() {
        return !all.isEmpty();
    }

    /** Describes the faults that were tried, and the tests that got none. */
    List<String> sentences(int namedMax) {
        List<String> sentences = new ArrayList<>(List.of(tried()));
        for (State state : List.of(State.NO_STEPS, State.FAILS_ALONE, State.NOT_REACHED)) {
            List<String> names = in(state).stream().map(Coverage::name).toList();
            String reason = switch (state) {
                case NO_STEPS -> "without a step (a request or a file access by the main code)";
                case FAILS_ALONE -> "that failed or timed out when run alone";
                default -> "that the budget did not reach";
            };
            if (!names.isEmpty()) {
                sentences.add("No fault was tried in " + Quantities.count(names.size(), "test") + " " + reason + ": "
                        + names.stream().limit(namedMax).collect(Collectors.joining(", "))
                        + (names.size() > namedMax ? " and " + Summary.number(names.size() - namedMax) + " more" : "")
                        + ".");
            }
        }
        return sentences;
    }

    private List<Coverage> in(State state) {
        return tests.stream().filter(test -> test.state() == state).toList();
    }

    private String tried() {
        Map<String, Long> counts = tests.stream()
                .flatMap(test -> test.tried().stream())
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()));
        if (counts.isEmpty()) {
            return "No fault was injected, so this build says nothing about the handling of errors.";
        }
        long tried = counts.values().stream().mapToLong(count -> count).sum();
        return "Tried " + Summary.number(tried) + " of "
                + Quantities.count(tests.stream().mapToLong(Coverage::faults).sum(), "fault") + " at the steps of "
                + Quantities.count(in(State.HAS_STEPS).size(), "test") + " ("
                + counts.entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + Summary.number(entry.getValue()))
                        .collect(Collectors.joining(", "))
                + "). Findings: " + findings.size() + ".";
    }

    static String example(Finding finding) {
        return (finding.runs() == 1 ? "In " : "In " + Quantities.count(finding.runs(), "run") + ", first in ")
                + finding.test() + " after a " + finding.fault() + ":";
    }

    String text() {
        if (!isPresent()) {
            return "";
        }
        StringBuilder text = new StringBuilder(HEADING + "\n");
        sentences(NAMED_MAX).forEach(sentence -> text.append("  " + sentence + "\n"));
        findings.stream()
                .limit(Summary.LISTED_MAX)
                .forEach(finding -> text.append("  " + finding.cause() + "\n    " + example(finding) + "\n    "
                        + finding.message() + "\n    Replay: " + finding.replay() + "\n"));
        int unlisted = findings.size() - Summary.LISTED_MAX;
        return text + (unlisted > 0 ? "  The page lists " + Summary.number(unlisted) + " more.\n" : "");
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("findings", findings.stream().map(AdviceSummary::json).toList());
        json.put("tests", tests.stream().map(AdviceSummary::json).toList());
        return json;
    }

    private static Map<String, Object> json(Finding finding) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cause", finding.cause());
        json.put("runs", finding.runs());
        json.put("test", finding.test());
        json.put("fault", finding.fault());
        json.put("message", finding.message());
        json.put("replay", finding.replay());
        return json;
    }

    private static Map<String, Object> json(Coverage test) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("test", test.key());
        json.put("state", test.state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        json.put("faults", test.faults());
        json.put("tried", test.tried().size());
        return json;
    }
}
