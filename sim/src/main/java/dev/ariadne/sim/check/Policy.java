package dev.ariadne.sim.check;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The settings that decide the effect of an observation. A test can change them while it runs, and each observation gets the policy of its time.
 *
 * @param requested the checks that the test has passed to {@code failOn}
 * @param accepted the checks that the test has turned off
 * @param ignoredTexts a failure is ignored if its name or its detail contains one of these texts
 */
@Internal
public record Policy(
        Set<Mode> modes,
        Set<GenericCheck> requested,
        Set<GenericCheck> accepted,
        List<String> ignoredTexts,
        KnownFindings known) {
    public enum Mode {
        /** Every warning fails the run. Up to that failure, the run stays the same. */
        STRICT,
        /** The run has warnings. They stay off for an existing test that merely runs on a machine. */
        WATCHING,
        WITH_WORKLOAD,
        /** All checks are off, even those that the test requests, so that a reference run reaches its measurements. */
        REFERENCE
    }

    /** Returns the policy at the start of a run. */
    public static Policy of(KnownFindings known, Mode... modes) {
        return new Policy(ImmutableSet.copyOf(modes), ImmutableSet.of(), ImmutableSet.of(), List.of(), known);
    }

    public boolean is(Mode mode) {
        return modes.contains(mode);
    }

    public Policy with(Mode mode) {
        return new Policy(plus(modes, mode), requested, accepted, ignoredTexts, known);
    }

    public Policy without(Mode mode) {
        return new Policy(minus(modes, mode), requested, accepted, ignoredTexts, known);
    }

    public Policy failingOn(GenericCheck check) {
        return new Policy(modes, plus(requested, check), minus(accepted, check), ignoredTexts, known);
    }

    public Policy accepting(GenericCheck check) {
        return new Policy(modes, minus(requested, check), plus(accepted, check), ignoredTexts, known);
    }

    public Policy ignoring(String text) {
        return new Policy(
                modes,
                requested,
                accepted,
                Stream.concat(ignoredTexts.stream(), Stream.of(text)).toList(),
                known);
    }

    /** Returns the severity of a finding that has failed a run. A correct program can fail in a harsh run. */
    public Severity severityOfFailure(boolean isHarsh) {
        return isHarsh && !is(Mode.STRICT) ? Severity.WARNING : Severity.FAILURE;
    }

    /** Returns the first of the ignored texts that matches a failure. */
    Optional<String> textIgnoring(String name, String detail) {
        return ignoredTexts.stream()
                .filter(text -> name.contains(text) || detail.contains(text))
                .findFirst();
    }

    boolean ignores(String name, String detail) {
        return textIgnoring(name, detail).isPresent();
    }

    /** Returns whether an alarm of the check would fail a test that is not strict. */
    boolean trusts(GenericCheck check) {
        return requested.contains(check)
                || switch (check.byDefault) {
                    case FAILS -> true;
                    case FAILS_WITH_WORKLOAD -> is(Mode.WITH_WORKLOAD);
                    case WARNS, QUESTION -> false;
                };
    }

    /** Returns whether the thread may survive an exception, because an earlier run has already failed with it. */
    public boolean continuesPast(Observation.Uncaught uncaught) {
        return !ignoresAssertion(uncaught)
                && KnownFindings.Knobs.of(FailureType.UNCAUGHT.label, uncaught.thrown(), uncaught.stack())
                        .firstIn(known)
                        .isPresent();
    }

    /** An assertion that the test ignores does not fail the test, so it must not turn other checks off. */
    boolean ignoresAssertion(Observation.Uncaught uncaught) {
        return uncaught.isOfOperation() && ignores(FailureType.UNCAUGHT.label, uncaught.detail());
    }

    private static <T> Set<T> plus(Set<T> set, T element) {
        return ImmutableSet.<T>builder().addAll(set).add(element).build();
    }

    private static <T> Set<T> minus(Set<T> set, T element) {
        return Sets.difference(set, ImmutableSet.of(element)).immutableCopy();
    }
}
