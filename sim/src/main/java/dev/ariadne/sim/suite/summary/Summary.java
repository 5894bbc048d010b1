package dev.ariadne.sim.suite.summary;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.suite.requests.Call;
import dev.ariadne.sim.suite.summary.JvmResults.Search;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges and ranks the results of test JVMs, and formats them as text. */
final class Summary {
    static final String STALE_HEADING = "Entries of " + AcceptedFile.NAME + " that no run has needed";

    /**
     * The limits of a text. The files list everything, and the console must stay readable.
     *
     * @param items the number of checked endpoints, and of stale entries
     * @param reasons the number of reasons under "Not checked"
     * @param names the number of tests or endpoints for each reason that they are not checked
     */
    record Limits(int reports, int items, int reasons, int names) {
        static final Limits CONSOLE = new Limits(20, 3, 10, 5);
        static final Limits NONE =
                new Limits(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** A finding, with the test that has shown it. */
    record Entry(String module, TestResult test, SuiteFinding finding) {
        /** Several JVMs of a module can reach the same finding of the main code. */
        private List<Object> identity() {
            return List.of(module, finding.owner(), Objects.requireNonNullElse(finding.id(), finding));
        }

        private double failureRate() {
            return (double) test.failedRuns() / Math.max(1, test.runs());
        }
    }

    record Place(String module, String name) {}

    final List<JvmResults> jvms;

    /** The findings that fail the build. Within a kind, the worst finding is first, and then the test that fails most often. */
    final List<Entry> findings;

    final List<Entry> accepted;
    final Map<Place, Endpoint> endpoints =
            new TreeMap<>(Comparator.comparing(Place::module).thenComparing(Place::name));

    /** The tests and the endpoints that a pass does not cover, by the reasons. A reason may concern the whole build, and then has no names. */
    final Map<String, Set<String>> notChecked = new LinkedHashMap<>();

    private final boolean hasModules;

    Summary(List<JvmResults> jvms) {
        this.jvms = jvms;
        hasModules = jvms.stream().map(JvmResults::module).distinct().count() > 1;
        findings = ranked(TestResult::findings);
        accepted = ranked(TestResult::accepted);
        for (JvmResults jvm : jvms) {
            for (Endpoint endpoint : jvm.endpoints()) {
                endpoints.merge(new Place(jvm.module(), endpoint.name()), endpoint, Endpoint::merge);
            }
        }
        addGapsOfEndpoints();
        for (JvmResults jvm : jvms) {
            jvm.differences().forEach(sentence -> notChecked.putIfAbsent(sentence, new LinkedHashSet<>()));
            jvm.tests().forEach(test -> addNotChecked(new Place(jvm.module(), test.name()), test.notChecked()));
        }
    }

    /** The console may show only the first reasons, so the endpoints without any check come first. */
    private void addGapsOfEndpoints() {
        long indeterminate =
                endpoints.values().stream().mapToLong(Endpoint::indeterminate).sum();
        List<String> counted = List.of("Indeterminate responses in the experiments: " + number(indeterminate)
                + ". They resemble no success without faults, so their writes may be present or absent.");
        Maps.filterValues(endpoints, each -> each.indeterminate() > 0)
                .forEach((place, endpoint) -> addNotChecked(place, counted));
        endpoints.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(Endpoint::isChecked)))
                .forEach(each -> addNotChecked(each.getKey(), each.getValue().notChecked()));
    }

    private List<Entry> ranked(Function<TestResult, List<SuiteFinding>> selector) {
        Map<List<Object>, Entry> distinct = new LinkedHashMap<>();
        for (JvmResults jvm : jvms) {
            for (TestResult test : jvm.tests()) {
                for (SuiteFinding finding : selector.apply(test)) {
                    Entry entry = new Entry(jvm.module(), test, finding);
                    distinct.putIfAbsent(entry.identity(), entry);
                }
            }
        }
        return distinct.values().stream()
                .sorted(Comparator.comparing((Entry entry) -> entry.finding.kind())
                        .thenComparingInt(entry -> entry.finding.rank())
                        .thenComparingDouble(entry -> -entry.failureRate()))
                .toList();
    }

    private void addNotChecked(Place place, List<String> reasons) {
        reasons.forEach(reason ->
                notChecked.computeIfAbsent(reason, any -> new LinkedHashSet<>()).add(nameOf(place)));
    }

    private String nameOf(Place place) {
        return (hasModules ? place.module + ": " : "") + place.name;
    }

    private static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private Stream<TestResult> tests() {
        return jvms.stream().flatMap(jvm -> jvm.tests().stream());
    }

    private long countEndpoints() {
        return endpoints.keySet().stream()
                .filter(place -> !place.name.equals(Call.WITHOUT_HANDLER))
                .count();
    }

    private Stream<Endpoint.Request> requests() {
        return endpoints.values().stream().flatMap(endpoint -> endpoint.requests().stream());
    }

    /** Returns a line for each write request. */
    List<String> requestItems() {
        return endpoints.entrySet().stream()
                .flatMap(each -> each.getValue().requests().stream()
                        .map(request -> nameOf(each.getKey()) + ", call " + request.number() + " of " + request.test()
                                + ": " + (request.isRaced() ? "Raced." : request.whyNotRaced())))
                .toList();
    }

    long count(Status status) {
        return tests().filter(test -> test.status() == status).count();
    }

    private long countPassed(Status status) {
        return tests().filter(test -> test.status() == status && test.hasPassed())
                .count();
    }

    private long annotatedTests() {
        return jvms.stream().mapToLong(JvmResults::annotatedTests).sum();
    }

    private boolean has(Search search) {
        return jvms.stream().anyMatch(jvm -> jvm.search() == search);
    }

    /** Counts the injected faults by their names. */
    Multiset<String> triedFaults() {
        return jvms.stream()
                .flatMap(jvm -> jvm.triedFaults().stream())
                .collect(Collectors.toCollection(TreeMultiset::create));
    }

    /** Returns the sentences that fail a build which has checked nothing, or an empty string. */
    String lack() {
        if (has(Search.REQUESTS) && countEndpoints() == 0) {
            return "Ariadne found no write endpoint, so this build has checked nothing. "
                    + (tests().allMatch(test -> test.status() == Status.SKIPPED
                                    || (test.status() == Status.SIMULATED && test.hasPassed()))
                            ? "If your build excludes some tests, select them with -Dtest or their profile."
                            : "Make the tests pass on a machine, where a database must be embedded or in a container.")
                    + " This mode needs tests without @SimTest and @OnMachine that start an application context with Spring MVC 6 or later."
                    + " Without Ariadne's plugin or script, it also needs the test dependency ariadne-sim-requests.";
        } else if (!has(Search.REQUESTS) && count(Status.SIMULATED) + annotatedTests() == 0) {
            return "Ariadne simulated no test, so this build has checked nothing in the simulator.";
        } else if (has(Search.REQUESTS) && checkedEndpoints().isEmpty()) {
            return "Ariadne checked no write endpoint, so this build does not pass.";
        } else if (has(Search.FAULTS) && triedFaults().isEmpty()) {
            return "Ariadne injected no fault, so this build has not checked the handling of errors.";
        }
        return "";
    }

    private static String optional(String label, long count) {
        return count == 0 ? "" : " " + label + ": " + number(count) + ".";
    }

    /** Returns a paragraph about the tests, and one about each search. */
    List<String> totals() {
        long simulated = count(Status.SIMULATED);
        long passed = countPassed(Status.SIMULATED);
        List<String> totals = new ArrayList<>();
        totals.add("Ariadne simulated " + number(simulated) + " of " + Quantities.count(tests().count(), "test") + ": "
                + number(passed) + " passed, and " + number(simulated - passed) + " failed."
                + optional("Passed on a plain JVM", countPassed(Status.NOT_SIMULATED))
                + optional("Failed on a plain JVM", count(Status.NOT_SIMULATED) - countPassed(Status.NOT_SIMULATED))
                + optional("No verdict", count(Status.NO_VERDICT))
                + optional("Disabled or aborted", count(Status.SKIPPED))
                + optional("Further tests with @SimTest or @OnMachine", annotatedTests())
                + " Runs: " + number(tests().mapToLong(TestResult::runs).sum()) + "."
                + optional("Findings", findings.size())
                + optional("Accepted findings", accepted.size()));
        Multiset<String> faults = triedFaults();
        if (!faults.isEmpty()) {
            totals.add("Ariadne injected " + Quantities.count(faults.size(), "fault")
                    + faults.entrySet().stream()
                            .map(each -> each.getElement() + ": " + number(each.getCount()))
                            .collect(Collectors.joining(", ", " (", ").")));
        }
        if (!endpoints.isEmpty()) {
            totals.add("Ariadne checked " + checkedEndpoints().size() + " of "
                    + Quantities.count(countEndpoints(), "write endpoint") + ", and raced "
                    + number(requests().filter(Endpoint.Request::isRaced).count()) + " of "
                    + Quantities.count(requests().count(), "write request") + "."
                    + optional(
                            "Requests that the service rejects, or that cannot be replayed",
                            requests()
                                    .filter(request -> !request.isReplayable())
                                    .count()));
        }
        if (!lack().isEmpty()) {
            totals.add(lack());
        }
        return totals;
    }

    String headlineOf(Entry entry) {
        return entry.finding.headline()
                + (entry.finding.kind().isFlaky()
                        ? " (" + number(entry.test.failedRuns()) + " of " + Quantities.count(entry.test.runs(), "run")
                                + ")"
                        : "")
                + (hasModules ? " [" + entry.module + "]" : "");
    }

    List<String> checkedEndpoints() {
        return endpoints.entrySet().stream()
                .filter(each -> each.getValue().isChecked())
                .map(each -> nameOf(each.getKey()) + " (" + each.getValue().coverage() + ")")
                .toList();
    }

    List<String> notCheckedItems(int namedMax) {
        List<String> items = new ArrayList<>();
        notChecked.forEach((reason, names) -> items.add(String.join(", ", Iterables.limit(names, namedMax))
                + (names.size() > namedMax ? " and " + number(names.size() - namedMax) + " more" : "")
                + (names.isEmpty() ? "" : ": ")
                + reason));
        return items;
    }

    List<String> stale() {
        return jvms.stream().flatMap(jvm -> jvm.stale().stream()).distinct().toList();
    }

    String text(Limits limits) {
        List<String> lines = new ArrayList<>(totals());
        for (Entry entry : Iterables.limit(findings, limits.reports)) {
            lines.addAll(List.of("", headlineOf(entry)));
            entry.finding.lines().stream().skip(1).forEach(lines::add);
        }
        addRemainder(lines, findings, limits.reports);
        if (!findings.isEmpty()) {
            lines.add("");
        }
        addList(lines, "Checked", checkedEndpoints(), limits.items);
        addList(lines, "Not checked", notCheckedItems(limits.names), limits.reasons);
        addList(lines, STALE_HEADING, stale(), limits.items);
        if (findings.stream().anyMatch(entry -> entry.finding.id() != null)) {
            lines.add("To postpone the findings that have an ID, run the build with -Dsim.accept (SIM_ACCEPT=true).");
        }
        return String.join("\n", lines) + "\n";
    }

    private static void addList(List<String> lines, String heading, List<String> items, int limit) {
        if (!items.isEmpty()) {
            lines.add(heading + ":");
            items.stream().limit(limit).forEach(item -> lines.add("  - " + item));
            addRemainder(lines, items, limit);
        }
    }

    private static void addRemainder(List<String> lines, List<?> all, int limit) {
        if (all.size() > limit) {
            lines.add("  The page lists " + number(all.size() - limit) + " more.");
        }
    }
}
