package dev.ariadne.sim.engine.finding;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the {@link AcceptedEntries} to the runs of one annotated test. Any thread may use this object. */
public final class Acceptance {
    final String test;
    final AcceptedEntries entries;
    private final Supplier<String> migration;

    /** Whether no finding of this test can be an accepted one. */
    private final boolean isEmpty;

    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /** Each factory also makes the runs of the runner continue past the accepted findings. */
    public static Acceptance ofSearch(Runner runner, Options options) {
        return new Acceptance(runner, options, AcceptOption.of(options), null);
    }

    /** The finding that a plan has shown must not occur again, even if it is still in the file. */
    public static Acceptance ofReplay(Runner runner, Options options, Plan plan) {
        return new Acceptance(runner, options, AcceptOption.OFF, plan);
    }

    private Acceptance(Runner runner, Options options, AcceptOption option, @Nullable Plan replayed) {
        test = AcceptedEntries.asWord(runner.folder.test());
        Path top = options.get(SimOption.TOP).map(Path::of).orElse(runner.folder.base());
        AcceptedEntries all = new AcceptedEntries(top, runner.folder.scope(), option);
        entries = replayed == null ? all : all.withoutFindingOf(replayed, test);
        migration = () -> AcceptOption.migration(runner.replay, options);
        isEmpty = entries.ofTest(test).findAny().isEmpty() && option.equals(AcceptOption.OFF);
        runner.stopAt(isEmpty ? null : this::stopsRun);
    }

    /** A run ends at its first finding that is not accepted. */
    private boolean stopsRun(Sim run, Observation seen) {
        // The IDs depend on the class files, which the loader of an isolated test may not show.
        ClassLoader ofRun = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            return !Occurrence.of(run, seen).stream().allMatch(this::accepts);
        } finally {
            Thread.currentThread().setContextClassLoader(ofRun);
        }
    }

    /** Returns the IDs of the test's entries. */
    public Set<FindingId> entries() {
        return entries.ofTest(test).map(AcceptedFinding::id).collect(ImmutableSet.toImmutableSet());
    }

    /** Returns the most precise entry that names an occurrence, even if the qualifier {@code after-faults} excludes that occurrence. */
    Optional<AcceptedFinding> entryFor(Occurrence occurrence) {
        return entries.naming(test, occurrence.id()).findFirst();
    }

    String migrationCommand() {
        return migration.get();
    }

    /** A run that hangs, leaves the simulation or misuses the API tests nothing, so its failure cannot be accepted. */
    static boolean isPossible(Occurrence occurrence) {
        FailureType type = FailureType.of(occurrence.failure().violation());
        return type != FailureType.HANG && !type.isLimitOfSimulator() && !FailureKind.isMisuse(occurrence.failure());
    }

    /** Returns whether the entry for an occurrence has a qualifier. */
    public boolean has(Occurrence occurrence, Qualifier qualifier) {
        return entryFor(occurrence)
                .map(Stream::of)
                .orElseGet(() -> entries.applyingTo(test, occurrence.id()))
                .anyMatch(entry -> entry.has(qualifier));
    }

    /** Returns why the entry that names an occurrence does not accept it, or an empty string. */
    public String objectionTo(Occurrence occurrence) {
        return entryFor(occurrence).isEmpty() || accepts(occurrence) || !isPossible(occurrence)
                ? ""
                : "accepted only after faults, but now occurs without any";
    }

    /** Returns whether a run may continue past an occurrence. A migration may still reject it in {@link Findings#objection}. */
    public boolean accepts(Occurrence occurrence) {
        return isPossible(occurrence) && entries.tolerates(test, occurrence.id(), occurrence.followsFault());
    }

    /** Returns whether a run has reached the end of the test, or a finding that may end every run. */
    public boolean isComplete(RunResult run) {
        return run.hasPassed()
                || (!isEmpty
                        && Occurrence.failuresOf(run).stream().anyMatch(each -> has(each, Qualifier.ENDS_EVERY_RUN)));
    }

    public boolean acceptsFailureOf(RunResult run) {
        return !isEmpty
                && run.failure() != null
                && Occurrence.failuresOf(run).stream().allMatch(this::accepts);
    }
}
