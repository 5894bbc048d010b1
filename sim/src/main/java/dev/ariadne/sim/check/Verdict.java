package dev.ariadne.sim.check;

import dev.ariadne.sim.check.KnownFindings.Knobs;
import dev.ariadne.sim.check.Observation.OfCheck;
import dev.ariadne.sim.check.PassedFinding.Kind;
import dev.ariadne.sim.check.Policy.Mode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run so far. A verdict is immutable, and {@link #after} is the only way to derive another one. That function depends on nothing but its
 * arguments, so a run's verdict follows from its observations and their policies. A run must end as soon as its verdict has a violation.
 *
 * <p>The private methods change only the copy that {@link #after} is about to return.
 */
@Internal
public final class Verdict {
    /** The verdict of a run without observations. */
    public static final Verdict INITIAL = new Verdict();

    private static final String STRICT_WARNING = "Warning in a strict test";

    /** The first failure that counts, with its exception. */
    private @Nullable Failed failed;

    /** The first warning for each check and line of code. */
    private final Map<String, PassedFinding> warnings = new LinkedHashMap<>();

    /** The first question for each check and evidence. */
    private final Map<String, PassedFinding> questions = new LinkedHashMap<>();

    /** The known findings that have occurred, by their knobs. */
    private final Map<String, PassedFinding> deferred = new LinkedHashMap<>();

    /** The warnings that do not come from a check or that follow the violation, and the failure that such a warning has replaced. */
    private final List<PassedFinding> others = new ArrayList<>();

    /** These lines mention the deferred findings in the report of another failure. */
    private final List<String> remarks = new ArrayList<>();

    /** The checks past whose alarms the run has continued. */
    private final Set<GenericCheck> passedChecks = EnumSet.noneOf(GenericCheck.class);

    /** The latest deferred alarm of each check, to which later alarms can belong. */
    private final Map<GenericCheck, OfCheck> mergeTargets = new EnumMap<>(GenericCheck.class);

    /** The number of failures that each ignored text has matched. */
    private final Map<String, Long> ignored = new TreeMap<>();

    /** The knobs that would make this run's failure a known finding. */
    private @Nullable Knobs newFinding;

    private boolean hasPassedAssertion;
    private boolean hasOnlyKnownFindings;

    private record Failed(Violation violation, Throwable where) {}

    /** The time of an observation, in nanoseconds, and the policy at that time. */
    private record Moment(long nanos, Policy policy) {
        Violation violation(String name, String detail) {
            return new Violation(name, nanos, detail);
        }
    }

    private Verdict() {}

    private Verdict(Verdict earlier) {
        failed = earlier.failed;
        warnings.putAll(earlier.warnings);
        questions.putAll(earlier.questions);
        deferred.putAll(earlier.deferred);
        others.addAll(earlier.others);
        remarks.addAll(earlier.remarks);
        passedChecks.addAll(earlier.passedChecks);
        mergeTargets.putAll(earlier.mergeTargets);
        ignored.putAll(earlier.ignored);
        newFinding = earlier.newFinding;
        hasPassedAssertion = earlier.hasPassedAssertion;
        hasOnlyKnownFindings = earlier.hasOnlyKnownFindings;
    }

    /** Returns the verdict after one more observation, which was made at the given simulated time. */
    public Verdict after(Observation observation, long nanos, Policy policy) {
        Verdict next = new Verdict(this);
        Moment now = new Moment(nanos, policy);
        if (observation instanceof Observation.Failure failure) {
            next.fail(failure.name(), failure.detail(), failure.where(), now);
        } else if (observation instanceof OfCheck seen) {
            next.addAlarm(seen, now);
        } else if (observation instanceof Observation.Uncaught uncaught) {
            next.addUncaught(uncaught, now);
        } else if (observation instanceof Observation.Withdrawal) {
            next.failed = null;
        } else if (observation instanceof Observation.TestEnded) {
            next.failWithDeferred(now);
        } else {
            next.addWarnings(((Observation.Warnings) observation).texts(), now);
        }
        return next;
    }

    // Queries.

    public @Nullable Violation violation() {
        return failed == null ? null : failed.violation;
    }

    /** Returns the exception of the violation, or null if there is no violation. */
    public @Nullable Throwable where() {
        return failed == null ? null : failed.where;
    }

    public List<String> warnings() {
        return Stream.concat(warnings.values().stream().map(each -> String.valueOf(each.warning())), remarks.stream())
                .toList();
    }

    public List<String> questions() {
        return questions.values().stream()
                .map(each -> String.valueOf(each.warning()))
                .toList();
    }

    public List<PassedFinding> passedFindings() {
        return Stream.of(deferred.values(), warnings.values(), others, questions.values())
                .flatMap(Collection::stream)
                .toList();
    }

    /** Returns whether the test has run to its end, and has failed only with a warning or with findings that earlier runs had. */
    public boolean hasOnlyKnownFindings() {
        return hasOnlyKnownFindings;
    }

    /** Returns the knob that would make the finding of this run a known one. */
    public Optional<String> newFinding(boolean withAnyEvidence) {
        return Optional.ofNullable(newFinding).map(knobs -> knobs.toAdd(withAnyEvidence));
    }

    /** Returns whether a deferred alarm already reports an exception. */
    public boolean reports(Throwable thrown) {
        return mergeTargets.values().stream().anyMatch(each -> each.alarm().getCause() == thrown);
    }

    /** Returns whether a violation is at most a warning, unless the test is strict or requests its check. */
    public static boolean onlyWarnsByDefault(Violation violation) {
        return violation.check().equals(STRICT_WARNING)
                || Arrays.stream(GenericCheck.values())
                        .anyMatch(check -> check.title.equals(violation.check())
                                && check.byDefault.compareTo(GenericCheck.Default.WARNS) >= 0);
    }

    long timesIgnored(String text) {
        return ignored.getOrDefault(text, 0L);
    }

    boolean hasPassedAssertion() {
        return hasPassedAssertion;
    }

    /** Returns whether the policy or an earlier finding has turned a check off. */
    boolean isOff(GenericCheck check, Policy policy) {
        boolean testFails = policy.known().failTest();
        return policy.is(Mode.REFERENCE)
                || policy.accepted().contains(check)
                || (hasPassedAssertion && Consequences.turnsOff(GenericCheck.SWALLOWED_ASSERTION, check, testFails))
                || passedChecks.stream().anyMatch(passed -> Consequences.turnsOff(passed, check, testFails));
    }

    /** Returns whether a certain alarm of a check would fail the run. */
    boolean failsOn(GenericCheck check, Policy policy) {
        boolean isStrict = policy.is(Mode.STRICT) && policy.is(Mode.WATCHING);
        return !isOff(check, policy)
                && (policy.trusts(check) || (isStrict && check.byDefault != GenericCheck.Default.QUESTION));
    }

    // Rules.

    /** Only the first failure of a run counts. */
    private void fail(String name, String detail, Throwable where, Moment now) {
        Optional<String> text = now.policy.textIgnoring(name, detail);
        if (text.isPresent()) {
            ignored.merge(text.get(), 1L, Long::sum);
        } else if (failed == null) {
            failed = new Failed(now.violation(name, detail), where);
        }
    }

    /** Lets a rule report a failure in place of the current one. If it reports none, the current one stays. */
    private void replaceFailure(Runnable rule) {
        Failed earlier = failed;
        failed = null;
        rule.run();
        failed = failed == null ? earlier : failed;
    }

    private void addAlarm(OfCheck seen, Moment now) {
        switch (seen.certainty()) {
            case CERTAIN -> addCertain(seen, now);
            case INDEPENDENT -> addIndependent(seen, now);
            case PRECEDING -> replaceFailure(() -> addCertain(seen, now));
            case QUESTION -> {
                if (now.policy.requested().contains(seen.check())) {
                    addIndependent(seen, now);
                } else {
                    addQuestion(seen, now);
                }
            }
            case DOUBTFUL -> {
                if (now.policy.is(Mode.STRICT)) {
                    addIndependent(seen, now);
                } else {
                    warn(seen, now);
                }
            }
            case FATAL -> {
                if (failsOn(seen.check(), now.policy)) {
                    fail(seen.check().title, seen.detail(), seen.alarm(), now);
                } else {
                    addCertain(seen, now);
                }
            }
        }
    }

    private void addCertain(OfCheck seen, Moment now) {
        GenericCheck check = seen.check();
        if (isConsequence(seen)) {
            return;
        } else if (!failsOn(check, now.policy)) {
            warn(seen, now);
            return;
        }
        warnings.remove(check + placeOf(seen.alarm()));
        if (!defer(check.title, seen.detail(), seen.alarm(), stackOf(seen.alarm()), now)) {
            fail(check.title, seen.detail(), seen.alarm(), now);
        } else if (!now.policy.ignores(check.title, seen.detail())) {
            passedChecks.add(check);
            hasPassedAssertion |= check == GenericCheck.SWALLOWED_ASSERTION;

            mergeTargets.put(check, seen);
        }
    }

    private void addIndependent(OfCheck seen, Moment now) {
        GenericCheck check = seen.check();
        if (failed == null) {
            addCertain(seen, now);
        } else if (isConsequence(seen) || now.policy.ignores(check.title, seen.detail())) {
            return;
        } else if (failsOn(check, now.policy)) {
            addFurtherFailure(check.title, seen.alarm(), textOf(seen), /* isIndependent= */ true, now);
        } else {
            warn(seen, now);
        }
    }

    private void addQuestion(OfCheck seen, Moment now) {
        GenericCheck check = seen.check();
        if (isHeard(check, now.policy) && !now.policy.ignores(check.title, seen.detail())) {
            questions.putIfAbsent(
                    check + Evidence.identify(seen.alarm(), Wording.of(seen.alarm())),
                    passed(Kind.QUESTION, seen, now));
        }
    }

    /** Returns whether a check may warn or raise a question. */
    private boolean isHeard(GenericCheck check, Policy policy) {
        return policy.is(Mode.WATCHING) && !isOff(check, policy);
    }

    private PassedFinding passed(Kind kind, OfCheck seen, Moment now) {
        boolean followsFailure = failed != null || !deferred.isEmpty();
        return new PassedFinding(
                kind,
                !followsFailure || seen.certainty() == Observation.Certainty.INDEPENDENT,
                now.violation(seen.check().title, seen.detail()),
                seen.alarm(),
                textOf(seen),
                null);
    }

    private boolean isConsequence(OfCheck seen) {
        return mergeTargets.values().stream().anyMatch(finding -> Consequences.restates(finding, seen));
    }

    private void warn(OfCheck seen, Moment now) {
        if (isHeard(seen.check(), now.policy)) {
            String place = placeOf(seen.alarm());
            warnings.putIfAbsent(
                    seen.check() + (place.isEmpty() ? seen.detail() : place), passed(Kind.WARNING, seen, now));
        }
    }

    /**
     * Records an alarm that would have failed the run, if the run had no failure yet. To report the alarm, the search repeats the run with a
     * plan that rejects it. The alarm then replaces the failure.
     */
    private void addFurtherFailure(String name, Alarm alarm, String text, boolean isIndependent, Moment now) {
        String detail = String.valueOf(alarm.getMessage());
        Knobs knobs = Knobs.of(name, alarm, stackOf(alarm));
        if (knobs.isRejectedIn(now.policy.known())) {
            Failed earlier = Objects.requireNonNull(failed);
            others.add(new PassedFinding(Kind.FURTHER_FAILURE, true, earlier.violation, earlier.where, null, null));
            replaceFailure(() -> fail(name, detail, alarm, now));
            newFinding = null;
        } else {
            others.add(new PassedFinding(
                    Kind.FURTHER_FAILURE, isIndependent, now.violation(name, detail), alarm, text, knobs.exact()));
        }
    }

    private void addUncaught(Observation.Uncaught uncaught, Moment now) {
        if (!now.policy.ignoresAssertion(uncaught)) {
            boolean isKnown =
                    defer(FailureType.UNCAUGHT.label, uncaught.detail(), uncaught.thrown(), uncaught.stack(), now);
            hasPassedAssertion |= isKnown && uncaught.isOfOperation();
        }
    }

    /** Defers a finding if it is known, and returns whether it is. Otherwise notes the knobs that would make it known. */
    private boolean defer(String name, String detail, Throwable where, List<StackTraceElement> stack, Moment now) {
        Knobs knobs = Knobs.of(name, where, stack);
        Optional<String> known = knobs.firstIn(now.policy.known());
        if (known.isPresent()) {
            deferred.putIfAbsent(
                    known.get(),
                    new PassedFinding(Kind.KNOWN, false, now.violation(name, detail), where, null, known.get()));
        } else if (newFinding == null && failed == null && !now.policy.ignores(name, detail)) {
            newFinding = knobs;
        }
        return known.isPresent();
    }

    /** Makes the first deferred finding the failure, unless the run has another one. */
    private void failWithDeferred(Moment now) {
        boolean hasPassed = failed == null;
        deferred.forEach((key, finding) -> {
            boolean isAccepted = now.policy.known().accepts(finding);
            if (failed != null) {
                remarks.add("This run also has a failure that is " + (isAccepted ? "accepted" : "reported separately")
                        + (hasPassedAssertion ? ", and that may have caused this one: " : ": ")
                        + finding.violation().detail());
            } else if (!isAccepted) {
                fail(finding.violation().check(), finding.violation().detail(), finding.where(), now);
            }
        });
        hasOnlyKnownFindings = hasPassed && failed != null;
    }

    /** In a strict test, the first warning that is not known becomes the failure, unless the run has another one. */
    private void addWarnings(List<String> all, Moment now) {
        boolean hasPassed = failed == null;
        boolean isStrict = now.policy.is(Mode.STRICT);
        List<String> own = warnings();
        List<String> knownBefore = List.copyOf(deferred.keySet());
        for (String warning : all) {
            String detail = warning + "\nTo accept it, pass a part of its text to sim.ignoreViolation.";
            Alarm alarm = new Alarm(detail, new StackTraceElement[0], null);
            if (!own.contains(warning) && (!isStrict || now.policy.ignores(STRICT_WARNING, detail))) {
                others.add(new PassedFinding(
                        Kind.WARNING, false, now.violation(STRICT_WARNING, detail), alarm, warning, null));
            } else if (!own.contains(warning) && failed != null) {
                addFurtherFailure(STRICT_WARNING, alarm, warning, /* isIndependent= */ false, now);
            }
            if (isStrict && !defer(STRICT_WARNING, detail, alarm, List.of(), now)) {
                fail(STRICT_WARNING, detail, alarm, now);
            }
        }
        deferred.forEach((key, finding) -> {
            if (!knownBefore.contains(key) && !now.policy.known().accepts(finding)) {
                fail(STRICT_WARNING, finding.violation().detail(), finding.where(), now);
            }
        });
        hasOnlyKnownFindings |= hasPassed && failed != null;
    }

    private static String textOf(OfCheck seen) {
        return seen.check() + ": " + seen.detail() + placeOf(seen.alarm());
    }

    private static String placeOf(Alarm alarm) {
        return Frames.firstOutsideJdk(stackOf(alarm))
                .map(frame -> "\nat " + frame)
                .orElse("");
    }

    private static List<StackTraceElement> stackOf(Alarm alarm) {
        return List.of(alarm.getStackTrace());
    }
}
