package dev.ariadne.sim.check;

import static dev.ariadne.sim.check.GenericCheck.CAPACITY;
import static dev.ariadne.sim.check.GenericCheck.LEAK;
import static dev.ariadne.sim.check.GenericCheck.PROGRAMMING_ERROR;
import static dev.ariadne.sim.check.GenericCheck.RECOVERY;
import static dev.ariadne.sim.check.GenericCheck.STUCK_THREAD;
import static dev.ariadne.sim.check.GenericCheck.SWALLOWED_ASSERTION;
import static dev.ariadne.sim.check.GenericCheck.TIME_LIMIT;
import static dev.ariadne.sim.check.Observation.Certainty.CERTAIN;
import static dev.ariadne.sim.check.Observation.Certainty.DOUBTFUL;
import static dev.ariadne.sim.check.Observation.Certainty.FATAL;
import static dev.ariadne.sim.check.Observation.Certainty.INDEPENDENT;
import static dev.ariadne.sim.check.Observation.Certainty.PRECEDING;
import static dev.ariadne.sim.check.Observation.Certainty.QUESTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Observation.Certainty;
import dev.ariadne.sim.check.Policy.Mode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the rules for the verdict of a run, without a simulation. */
class VerdictTest {
    private static final String PASSES = "passes";
    private static final String KNOWN = "true";

    private static final Policy USUAL = Policy.of(new KnownFindings(Map.of()), Mode.WATCHING);
    private static final Policy STRICT = USUAL.with(Mode.STRICT);

    private static final Observation OUTAGE = alarm(RECOVERY, CERTAIN);
    private static final Observation LEAKS = alarm(LEAK, CERTAIN);
    private static final Observation ASSERTS = new Observation.Failure("Assertion", "wrong sum", new AssertionError());
    private static final Observation OPERATION_FAILS =
            new Observation.Uncaught("wrong echo", new AssertionError("wrong echo"), List.of(), true);
    private static final Observation ENDS = new Observation.TestEnded();
    private static final Observation LOGS = new Observation.Warnings(List.of("slow disk"));

    /**
     * @param failure the name of the violation, or {@link #PASSES}
     * @param passed the names of the warnings and the deferred findings
     */
    private record Case(String name, Policy policy, List<Observation> observed, String failure, List<String> passed) {
        @Override
        public String toString() {
            return name;
        }
    }

    private record Given(String name, Policy policy, List<Observation> observed) {
        Case gives(String failure, String... passed) {
            return new Case(name, policy, observed, failure, List.of(passed));
        }
    }

    static Stream<Case> cases() {
        Policy knowsOutage = knowing(OUTAGE, KNOWN);
        Policy acceptsOutage = knowing(OUTAGE, KnownFindings.ACCEPTED);
        Observation bug = alarm(PROGRAMMING_ERROR, CERTAIN);
        Observation lateLeak = alarm(LEAK, INDEPENDENT);
        Observation asks = alarm(LEAK, QUESTION);
        return Stream.of(
                when("no observation", USUAL, ENDS).gives(PASSES),
                when("the first failure counts", USUAL, ASSERTS, OUTAGE).gives("Assertion"),
                when("a withdrawn failure", USUAL, ASSERTS, new Observation.Withdrawal())
                        .gives(PASSES),
                when("a trusted check", USUAL, OUTAGE).gives("No recovery"),
                when("a check that warns, twice", USUAL, LEAKS, LEAKS).gives(PASSES, "Leak"),
                when("a check that warns, in a strict test", STRICT, LEAKS).gives("Leak"),
                when("a requested check", USUAL.failingOn(LEAK), LEAKS).gives("Leak"),
                when("an accepted check", STRICT.accepting(RECOVERY), OUTAGE).gives(PASSES),
                when("an ignored text", USUAL.ignoring("No recovery"), OUTAGE).gives(PASSES),
                when("a reference run", STRICT.with(Mode.REFERENCE), OUTAGE, LEAKS)
                        .gives(PASSES),
                when("an existing test", Policy.of(USUAL.known(), Mode.STRICT), LEAKS)
                        .gives(PASSES),
                when("an error without a workload", USUAL, bug).gives(PASSES, "Programming error"),
                when("an error of a workload", USUAL.with(Mode.WITH_WORKLOAD), bug)
                        .gives("Programming error"),
                when("a doubt", USUAL.failingOn(RECOVERY), alarm(RECOVERY, DOUBTFUL))
                        .gives(PASSES, "No recovery"),
                when("a doubt in a strict test", STRICT, alarm(RECOVERY, DOUBTFUL))
                        .gives("No recovery"),
                when("a question, twice", USUAL, asks, asks).gives(PASSES, "Leak"),
                when("a question in a strict test", STRICT, asks, ENDS).gives(PASSES, "Leak"),
                when("a requested question", USUAL.failingOn(LEAK), asks).gives("Leak"),
                when("a question of an accepted check", USUAL.accepting(LEAK), asks)
                        .gives(PASSES),
                when("an ignored question", USUAL.ignoring("seen"), asks).gives(PASSES),
                when("a question in a reference run", USUAL.failingOn(LEAK).with(Mode.REFERENCE), asks)
                        .gives(PASSES),
                when("an independent warning after a failure", USUAL, ASSERTS, lateLeak)
                        .gives("Assertion", "Leak"),
                when("a dependent alarm after a failure", STRICT, ASSERTS, LEAKS)
                        .gives("Assertion"),
                when("an independent alarm after a failure", STRICT, ASSERTS, lateLeak)
                        .gives("Assertion", "Leak"),
                when(
                                "a rejected alarm replaces the failure",
                                knowing(lateLeak, KnownFindings.REJECTED).with(Mode.STRICT),
                                ASSERTS,
                                lateLeak)
                        .gives("Leak", "Assertion"),
                when("an earlier event", USUAL, ASSERTS, alarm(SWALLOWED_ASSERTION, PRECEDING))
                        .gives("Swallowed assertion"),
                when("a known finding during the test", knowsOutage, OUTAGE).gives(PASSES, "No recovery"),
                when("a known finding at the end", knowsOutage, OUTAGE, ENDS).gives("No recovery", "No recovery"),
                when("a known finding that is fatal", knowsOutage, alarm(RECOVERY, FATAL))
                        .gives("No recovery"),
                when("a new failure after a known one", knowsOutage, OUTAGE, ASSERTS, ENDS)
                        .gives("Assertion", "No recovery"),
                when("an accepted finding", acceptsOutage, OUTAGE, ENDS).gives(PASSES, "No recovery"),
                when("another check after it", acceptsOutage, OUTAGE, alarm(TIME_LIMIT, CERTAIN))
                        .gives("Time limit exceeded", "No recovery"),
                when("a check that it turns off", acceptsOutage, OUTAGE, alarm(CAPACITY, CERTAIN))
                        .gives(PASSES, "No recovery"),
                when("an alarm that it implies", knowsOutage, OUTAGE, alarm(STUCK_THREAD, CERTAIN))
                        .gives(PASSES, "No recovery"),
                when("an outage after a known assertion", knowing(OPERATION_FAILS, KNOWN), OPERATION_FAILS, OUTAGE)
                        .gives(PASSES, FailureType.UNCAUGHT.label),
                when(
                                "an outage after an accepted assertion",
                                knowing(OPERATION_FAILS, KnownFindings.ACCEPTED),
                                OPERATION_FAILS,
                                OUTAGE)
                        .gives("No recovery", FailureType.UNCAUGHT.label),
                when(
                                "an outage after an ignored assertion",
                                knowing(OPERATION_FAILS, KNOWN).ignoring("wrong echo"),
                                OPERATION_FAILS,
                                OUTAGE)
                        .gives("No recovery"),
                when("another warning", USUAL, LOGS).gives(PASSES, "Warning in a strict test"),
                when("another warning in a strict test", STRICT, LOGS).gives("Warning in a strict test"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void verdict_follows_from_the_observations_and_the_policy(Case each) {
        Verdict verdict = decide(each.observed, each.policy);

        assertThat(verdict.violation() == null ? PASSES : verdict.violation().check())
                .isEqualTo(each.failure);
        assertThat(verdict.passedFindings())
                .map(passed -> passed.violation().check())
                .isEqualTo(each.passed);
    }

    @Test
    void observation_does_not_change_the_earlier_verdict() {
        Verdict warned = decide(List.of(LEAKS), USUAL);

        assertThat(warned.after(LEAKS, 5, STRICT).warnings()).isEmpty();
        assertThat(warned.violation()).isNull();
        assertThat(warned.warnings()).hasSize(1);
    }

    private static Verdict decide(List<Observation> observed, Policy policy) {
        Verdict verdict = Verdict.INITIAL;
        for (Observation observation : observed) {
            verdict = verdict.after(observation, 0, policy);
        }
        return verdict;
    }

    private static Given when(String name, Policy policy, Observation... observed) {
        return new Given(name, policy, List.of(observed));
    }

    /** Returns the policy of a later run, whose plan has the knob of a finding. */
    private static Policy knowing(Observation finding, String value) {
        String knob = decide(List.of(finding), STRICT).newFinding(false).orElseThrow();
        return Policy.of(new KnownFindings(Map.of(knob, value)), Mode.WATCHING);
    }

    /** Each check has its own line of code. */
    private static Observation alarm(GenericCheck check, Certainty certainty) {
        StackTraceElement[] stack = {new StackTraceElement("shop." + check, "call", "Client.java", 1)};
        return new Observation.OfCheck(check, new Alarm("seen", stack, null), certainty);
    }
}
