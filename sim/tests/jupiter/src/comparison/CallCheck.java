package comparison;

import comparison.Fixture.Annotation;
import comparison.Fixture.Callback;
import comparison.Fixture.ClassTemplate;
import comparison.Fixture.Nesting;
import comparison.Fixture.Sibling;
import comparison.Fixture.SimAll;
import comparison.Fixture.Template;
import dev.ariadne.sim.journal.Journal.Call;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/**
 * Compares the instances and callbacks of a fixture with those of plain Jupiter. A run must make exactly the calls that Jupiter makes when it executes
 * the run's tests alone. Ariadne repeats runs, so the simulated calls must be a concatenation of such sequences. The only other calls are those that
 * docs/junit.md lists under "Classes and static state".
 */
record CallCheck(Fixture fixture, Launch plain, Launch simulated) {
    private static final String JUPITER = "[engine:junit-jupiter]";

    Optional<String> findDifference() {
        return findCallOutside().or(this::findDifferentRun);
    }

    private boolean isAnnotated(String id) {
        return fixture.has(Annotation.ON_MACHINE_CLASS) || (!fixture.has(Annotation.NONE) && id.contains(":test("));
    }

    /** Returns the IDs of the tests that need a run. The invocations of a factory or of a retried test depend on each other, so they count as one. */
    private List<String> tests() {
        boolean isWhole = fixture.has(Template.FACTORY) || fixture.isRetried();
        return plain.results().stream()
                .filter(result -> result.id().matches(".*:(test|sibling)\\(.*"))
                .filter(result -> !(result.status().equals("DISABLED") && isAnnotated(result.id())))
                .filter(result -> isWhole ? result.id().endsWith(")]") : result.isTest())
                .map(result -> result.id().substring(result.id().indexOf(JUPITER)))
                .toList();
    }

    /** Returns the IDs of the methods without an annotation, which select all their invocations. */
    private List<String> ordinaryMethods() {
        return tests().stream()
                .filter(id -> !isAnnotated(id))
                .map(id -> id.replaceAll("/\\[[a-z-]+-invocation:#\\d+]", ""))
                .distinct()
                .toList();
    }

    private static List<Call> callsOf(List<String> ids) {
        return ids.isEmpty()
                ? List.of()
                : Launch.plain(ids.stream()
                                .map(DiscoverySelectors::selectUniqueId)
                                .toList())
                        .calls();
    }

    private Optional<String> findCallOutside() {
        List<Call> outside =
                simulated.calls().stream().filter(call -> !call.isSimulated()).toList();
        Predicate<Call> isCompared = call -> !mayRunOutside(call);
        List<String> expected = names(callsOf(fixture.has(SimAll.OFF) ? ordinaryMethods() : List.of()), isCompared);
        if (!names(outside, isCompared).equals(expected)) {
            return Optional.of("outside the simulation, expected " + expected + ", but got " + outside);
        }
        if (sharesClasses() && !names(outside, CallCheck::isStatic).equals(names(plain.calls(), CallCheck::isStatic))) {
            return Optional.of("the static callbacks must run as in " + plain.calls() + ", but got " + outside);
        }
        return Optional.empty();
    }

    private boolean mayRunOutside(Call call) {
        boolean hasSelectedAnnotation =
                fixture.has(Annotation.ON_MACHINE_CLASS) || !fixture.has(Annotation.NONE, Sibling.TEST_EXCLUDED);
        boolean hasOrdinaryTest = fixture.has(SimAll.OFF)
                && !fixture.has(Annotation.ON_MACHINE_CLASS)
                && fixture.has(Sibling.WITH_SIBLING, Sibling.TEST_EXCLUDED);
        boolean needsSetUp = hasOrdinaryTest
                || (hasSelectedAnnotation && (fixture.isSimTest() || !fixture.has(ClassTemplate.ORDINARY_CLASS)));
        return switch (call.callback()) {
            case "beforeSuite" -> hasSelectedAnnotation || hasOrdinaryTest;
            case "beforeAll", "afterAll", "beforeInvocation" -> needsSetUp;
            case "constructor" ->
                (needsSetUp && fixture.has(Fixture.Lifecycle.PER_CLASS))
                        || (hasSelectedAnnotation && !fixture.has(Nesting.TOP_LEVEL, Annotation.ON_MACHINE_CLASS));
            default -> false;
        };
    }

    /** Returns whether the runs of the annotated test use JUnit's own classes, whose static callbacks run once and outside the runs. */
    private boolean sharesClasses() {
        return fixture.has(Annotation.SIM_TEST)
                && fixture.has(ClassTemplate.ORDINARY_CLASS)
                && !fixture.has(Sibling.TEST_EXCLUDED);
    }

    private static boolean isStatic(Call call) {
        return call.receiver().startsWith("static ");
    }

    private Optional<String> findDifferentRun() {
        if (plain.results().stream()
                .anyMatch(result -> !result.isTest()
                        && !result.status().equals("SUCCESSFUL")
                        && fixture.has(Callback.BEFORE_ALL, Callback.CONSTRUCTOR))) {
            return findTestAfterFailedSetUp();
        }
        Predicate<Call> isCompared = call -> !call.callback().equals("beforeSuite");
        List<List<String>> required = new ArrayList<>();
        for (String id : tests().stream().filter(this::isAnnotated).toList()) {
            required.add(names(callsOf(List.of(id)), call -> !(sharesClasses() && isStatic(call))));
        }
        List<List<String>> allowed = new ArrayList<>();
        if (!fixture.has(SimAll.OFF)) {
            List<String> methods = ordinaryMethods();
            required.add(names(callsOf(methods), isCompared));
            methods.forEach(id -> allowed.add(names(callsOf(List.of(id)), isCompared)));
        }
        allowed.addAll(required);
        List<String> actual = names(simulated.calls(), isCompared.and(Call::isSimulated));
        boolean isEqual = isConcatenation(actual, allowed)
                && required.stream().allMatch(run -> Collections.indexOfSubList(actual, run) >= 0);
        return isEqual ? Optional.empty() : Optional.of("expected runs of " + required + ", but got " + actual);
    }

    /** Jupiter has started no test, so there is no run to compare with. */
    private Optional<String> findTestAfterFailedSetUp() {
        return simulated.calls().stream()
                .filter(call -> call.callback().matches("beforeEach|test|sibling"))
                .findFirst()
                .map(call -> call + " ran although the set-up of its class has thrown");
    }

    private static List<String> names(List<Call> calls, Predicate<Call> isIncluded) {
        return calls.stream().filter(isIncluded).map(Call::toString).toList();
    }

    private static boolean isConcatenation(List<String> calls, List<List<String>> runs) {
        BitSet starts = new BitSet();
        starts.set(0);
        for (int start = 0; start >= 0; start = starts.nextSetBit(start + 1)) {
            for (List<String> run : runs) {
                int end = start + run.size();
                if (end <= calls.size() && calls.subList(start, end).equals(run)) {
                    starts.set(end);
                }
            }
        }
        return starts.get(calls.size());
    }
}
