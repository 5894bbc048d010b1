package dev.ariadne.sim.suite.verdict;

import com.google.common.collect.Comparators;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Conditions;
import dev.ariadne.sim.suite.run.Evidence;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SuiteSettings;
import dev.ariadne.sim.suite.run.TestFailure;
import dev.ariadne.sim.suite.summary.FindingKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Explains the later failures of a test in a search, and keeps those whose causes differ from the causes so far. */
final class OtherCauses {
    /** Each explanation takes many runs. This number suffices for all zones and locales. */
    private static final int EXPLAINED_MAX = 12;

    /** Failures with equal signatures probably have one cause, so only the first of them is explained. */
    private record Signature(FailureKind kind, Conditions zoneAndLocale, boolean needsDate, boolean hasOtherOrder) {}

    private OtherCauses() {}

    /** @param first the test's first failure */
    static List<TestFailure> of(
            Evidence evidence, TestFailure first, SuiteSettings settings, Set<SelectedTest> polluters) {
        if (evidence.laterFailures.isEmpty()) {
            return List.of();
        }
        Attempt failed = Objects.requireNonNull(evidence.failed);
        Set<Signature> signatures = new HashSet<>(Set.of(signatureOf(failed, evidence, settings)));
        Set<Object> known = new HashSet<>(Set.of(causeOf(first, failed)));
        List<TestFailure> causes = new ArrayList<>();
        for (Attempt later : evidence.laterFailures) {
            if (signatures.size() <= EXPLAINED_MAX && signatures.add(signatureOf(later, evidence, settings))) {
                new FailureAnalysis(evidence.on(later), settings, polluters)
                        .run()
                        .map(FailureAnalysis.Result::failure)
                        .filter(failure -> known.add(causeOf(failure, later)))
                        .ifPresent(causes::add);
            }
        }
        return causes;
    }

    private static Signature signatureOf(Attempt attempt, Evidence evidence, SuiteSettings settings) {
        Setup setup = FailureAnalysis.withUsualConditions(attempt, settings).setup();
        Conditions conditions = setup.conditions;
        boolean hasUsualConditions = conditions.equals(settings.conditions);
        return new Signature(
                FailureKind.of(attempt.cause()),
                new Conditions(conditions.zone(), conditions.locale(), null),
                !Objects.equals(conditions.date(), settings.conditions.date()),
                hasUsualConditions
                        && !evidence.isConcurrent
                        && !Comparators.isInOrder(setup.tests, Comparator.comparingInt(SelectedTest::position)));
    }

    /** The explanations of one race differ between seeds, so a failure that depends on the seed is identified by its kind. */
    private static Object causeOf(TestFailure failure, Attempt attempt) {
        FindingKind kind = failure.finding().kind();
        return kind == FindingKind.CONDITIONS || kind == FindingKind.ORDER
                ? failure.finding().comment()
                : FailureKind.of(attempt.cause());
    }
}
