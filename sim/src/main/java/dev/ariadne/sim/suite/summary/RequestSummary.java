package dev.ariadne.sim.suite.summary;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.suite.summary.RequestResults.Endpoint;
import dev.ariadne.sim.suite.summary.RequestResults.Finding;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Merges the {@link RequestResults} of a build's test JVMs, and formats them. */
final class RequestSummary {
    /** Of the results that several JVMs have for one endpoint, the summary keeps the one that came furthest. */
    private static final Comparator<Endpoint> PROGRESS = Comparator.comparingLong(Endpoint::checkedCalls)
            .thenComparingLong(Endpoint::calls)
            .thenComparing(endpoint -> !endpoint.reason().equals(Endpoint.NOT_CALLED));

    private record Place(String module, String name) {}

    private final boolean isPresent;
    private final boolean hasModules;
    private final Map<Place, Endpoint> endpoints =
            new TreeMap<>(Comparator.comparing(Place::module).thenComparing(Place::name));
    private final Map<Place, Finding> findings = new LinkedHashMap<>();
    private final Set<String> accepted = new TreeSet<>();
    private final Set<String> uncheckedTests = new TreeSet<>();

    RequestSummary(List<JvmResults> jvms) {
        isPresent = jvms.stream().anyMatch(jvm -> !jvm.requests().isEmpty());
        hasModules = jvms.stream().map(JvmResults::module).distinct().count() > 1;
        for (JvmResults jvm : jvms) {
            for (RequestResults results : jvm.requests()) {
                for (Endpoint endpoint : results.endpoints()) {
                    endpoints.merge(new Place(jvm.module(), endpoint.name()), endpoint, BinaryOperator.maxBy(PROGRESS));
                }
                results.findings().forEach(each -> findings.putIfAbsent(new Place(jvm.module(), each.id()), each));
                accepted.addAll(results.accepted());
            }
            jvm.tests().stream()
                    .filter(test -> !Set.of(Outcome.PASSED, Outcome.WRONG_DATA, Outcome.SKIPPED)
                            .contains(test.outcome()))
                    .forEach(test -> uncheckedTests.add(test.key()));
        }
    }

    boolean isPresent() {
        return isPresent;
    }

    boolean hasAcceptedFindings() {
        return !accepted.isEmpty();
    }

    /** Returns whether the build has run in this mode without checking an endpoint. */
    boolean hasCheckedNothing() {
        return isPresent && endpoints.values().stream().noneMatch(Endpoint::isChecked);
    }

    String text() {
        if (!isPresent) {
            return "";
        }
        List<String> lines = new ArrayList<>();
        for (Finding finding : findings()) {
            lines.add("");
            lines.addAll(finding.lines());
        }
        lines.add("");
        return String.join("\n", lines) + "\n" + coverage();
    }

    /** Returns the questions last. */
    List<Finding> findings() {
        return findings.values().stream()
                .sorted(Comparator.comparing(Finding::isQuestion))
                .toList();
    }

    String coverage() {
        List<String> lines = new ArrayList<>();
        Map<String, List<String>> byReason = new TreeMap<>();
        endpoints.forEach((place, endpoint) -> byReason.computeIfAbsent(endpoint.reason(), any -> new ArrayList<>())
                .add((hasModules ? place.module + ": " : "") + place.name + detailsOf(endpoint)));
        byReason.forEach(
                (reason, names) -> addList(lines, reason.isEmpty() ? "Checked" : "Not checked: " + reason, names));
        addList(
                lines,
                "Not checked: A correct service can have these differences too.",
                endpoints.values().stream()
                        .flatMap(each -> each.excused().stream())
                        .distinct()
                        .toList());
        addList(
                lines,
                "Tests that are not checked, because they do not pass on a machine",
                List.copyOf(uncheckedTests));
        addList(lines, "Checked, and accepted in " + AcceptedTests.FILE, List.copyOf(accepted));
        lines.add(totals());
        return lines.stream().collect(Collectors.joining("\n", "", "\n"));
    }

    private static void addList(List<String> lines, String heading, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(heading);
            items.forEach(item -> lines.add("  " + item));
        }
    }

    private static String detailsOf(Endpoint endpoint) {
        if (!endpoint.isChecked()) {
            return "";
        }
        return " (" + endpoint.checkedCalls() + " of " + Quantities.count(endpoint.calls(), "call") + ", "
                + Quantities.count(endpoint.experiments(), "experiment") + ")"
                + (endpoint.isRacedWithPartners() ? "" : ", only against its own copy")
                + (endpoint.unstableTables().isEmpty()
                        ? ""
                        : ", without " + String.join(", ", endpoint.unstableTables())
                                + ", whose rows differ between equal serial runs");
    }

    private String totals() {
        if (endpoints.isEmpty()) {
            return "Ariadne found no write endpoint. "
                    + (uncheckedTests.isEmpty()
                            ? "If your build excludes some tests, select them with -Dtest or their profile."
                            : "Make the tests above pass on a machine, where a database must be embedded or in a container.")
                    + " This mode needs tests that start an application context with Spring MVC 6 or later."
                    + " Without Ariadne's plugin or script, it also needs the test dependency ariadne-sim-requests.";
        }
        long questions = findings.values().stream().filter(Finding::isQuestion).count();
        return "Ariadne checked "
                + endpoints.values().stream().filter(Endpoint::isChecked).count() + " of "
                + Quantities.count(endpoints.size(), "write endpoint") + ": "
                + Quantities.count(findings.size() - questions, "finding") + " and "
                + Quantities.count(questions, "question") + ".";
    }

    Map<String, Object> json() {
        List<Object> ofEndpoints = new ArrayList<>();
        endpoints.forEach((place, endpoint) -> ofEndpoints.add(ImmutableMap.of(
                "module",
                place.module,
                "endpoint",
                place.name,
                "checked",
                endpoint.isChecked(),
                "reason",
                endpoint.reason(),
                "calls",
                endpoint.calls(),
                "checkedCalls",
                endpoint.checkedCalls(),
                "racedWithPartners",
                endpoint.isRacedWithPartners(),
                "experiments",
                endpoint.experiments(),
                "unstableTables",
                endpoint.unstableTables(),
                "excused",
                endpoint.excused())));
        List<Object> ofFindings = new ArrayList<>();
        findings.forEach((place, finding) -> ofFindings.add(ImmutableMap.of(
                "module", place.module,
                "id", finding.id(),
                "question", finding.isQuestion(),
                "headline", finding.headline(),
                "endpoints", finding.endpoints(),
                "test", finding.test(),
                "report", String.join("\n", finding.report()),
                "hash", finding.hash(),
                "replay", finding.replay(),
                "verify", finding.verify())));
        return ImmutableMap.of(
                "endpoints",
                ofEndpoints,
                "findings",
                ofFindings,
                "accepted",
                List.copyOf(accepted),
                "uncheckedTests",
                List.copyOf(uncheckedTests));
    }
}
