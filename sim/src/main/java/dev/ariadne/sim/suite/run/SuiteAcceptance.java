package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.finding.AcceptOption;
import dev.ariadne.sim.engine.finding.AcceptedEntries;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.finding.AcceptedFinding;
import dev.ariadne.sim.engine.finding.ShownFinding;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.TestResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Passes the findings of this module's existing tests to the {@link AcceptedEntries}. */
public final class SuiteAcceptance {
    private final Options options;
    private final AcceptOption option;
    private final AcceptedEntries entries;

    SuiteAcceptance(Options options) {
        this(options, BuildTool.top(), BuildTool.withSlashes(BuildTool.top().relativize(BuildTool.module())));
    }

    SuiteAcceptance(Options options, Path top, String module) {
        this.options = options;
        option = AcceptOption.of(options);
        entries = new AcceptedEntries(top, module, option);
    }

    /** Returns whether the file accepted a finding when the build began. */
    public boolean isListed(String owner, FindingId id) {
        return entries.isListed(owner, id, /* followsFault= */ true);
    }

    /** Like {@link #isListed}, for the replay of a plan. The plan's own finding must not occur again, even if its ID has changed. */
    public boolean isListedBeside(Plan plan, String owner, FindingId id) {
        return entries.withoutFindingOf(plan, owner).isListed(owner, id, /* followsFault= */ true);
    }

    /** Returns whether a search may treat a finding as accepted. A migration may still reject it in {@link #applyTo}. */
    public boolean accepts(String owner, FindingId id) {
        return entries.tolerates(owner, id, /* followsFault= */ true);
    }

    private static List<ShownFinding> shown(Stream<SuiteFinding> findings) {
        return findings.filter(finding -> finding.id() != null)
                .map(SuiteAcceptance::shown)
                .toList();
    }

    private static ShownFinding shown(SuiteFinding finding) {
        return new ShownFinding(
                finding.owner(),
                Objects.requireNonNull(finding.id()),
                /* followsFault= */ true,
                /* needsFault= */ false,
                finding.comment());
    }

    /** Separates the accepted findings of tests from their failures, and saves the new ones. */
    public void applyTo(List<TestOutcome> outcomes) {
        List<ShownFinding> shown = shown(
                outcomes.stream().flatMap(outcome -> outcome.failures.stream()).map(TestFailure::finding));
        for (TestOutcome outcome : outcomes) {
            for (TestFailure failure : List.copyOf(outcome.failures)) {
                SuiteFinding finding = failure.finding();
                if (finding.id() != null && entries.accepts(shown(finding), shown)) {
                    outcome.failures.remove(failure);
                    outcome.accepted.add(finding);
                }
            }
            outcome.failures.replaceAll(failure -> failure.followedBy(adviceOn(failure.finding(), shown)));
        }
        entries.save(shown, shown).forEach(line -> Progress.print(line + "."));
        if (option.mode() == AcceptOption.Mode.MIGRATE) {
            // The findings of these modes belong to no test, so no test lists their entries as stale.
            entries.staleOf(options.get(SimOption.ALL).orElse(""), shown)
                    .forEach(entry -> Progress.print("No run has needed this entry of " + AcceptedFile.NAME
                            + ", which stays and may be stale: " + entry));
        }
    }

    private List<String> adviceOn(SuiteFinding failure, List<ShownFinding> shown) {
        FindingId id = failure.id();
        if (id == null) {
            return List.of();
        } else if (accepts(failure.owner(), id)) {
            return entries.explainRejection(shown(failure), shown).lines().toList();
        }
        return entries.needsMigration(shown(failure), shown)
                ? AcceptedEntries.recommendMigration(
                        List.of(id), AcceptOption.migration(commandOf(failure.test()), options))
                : List.of();
    }

    /** Returns the command for the class of a test. A test without a class needs the whole build. */
    private static ReplayLine commandOf(String test) {
        return ReflectionSupport.tryToLoadClass(test.replaceFirst("#.*", ""))
                .toOptional()
                .map(ReplayLine::ofClass)
                .orElseGet(() -> new ReplayLine(given -> "this build with " + SimOption.ACCEPT + "=migrate", Map.of()));
    }

    /** Returns the entries of a test that name none of its findings. */
    public Stream<AcceptedFinding> staleEntriesOf(TestResult test) {
        return entries.staleOf(test.key(), shown(Stream.concat(test.accepted().stream(), test.findings().stream())));
    }
}
