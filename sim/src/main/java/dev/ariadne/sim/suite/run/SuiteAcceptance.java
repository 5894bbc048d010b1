package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.finding.AcceptedFinding;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.TestResult;
import dev.ariadne.sim.text.Quantities;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the {@link AcceptedFile} to the findings of this module's existing tests, and adds those findings if {@code -Dsim.accept} is set. */
public final class SuiteAcceptance {
    private final Path top = BuildTool.top();
    private final String scope;
    private final boolean acceptsAll;
    private final List<AcceptedFinding> entries = new AcceptedFile(top).findings();

    SuiteAcceptance(boolean acceptsAll) {
        this.acceptsAll = acceptsAll;
        String module = BuildTool.withSlashes(top.relativize(BuildTool.module()));
        scope = module.isEmpty() ? "." : module.replaceAll("[\\s#]", "_");
    }

    /** An asterisk in place of the method covers all methods of a class. */
    private Stream<AcceptedFinding> entriesFor(String owner, FindingId id) {
        return entries.stream()
                .filter(entry -> entry.isOfTest(owner, scope) || entry.isOfTest(owner.replaceFirst("#.*", "#*"), scope))
                .filter(entry -> entry.names(id));
    }

    /** Returns whether the file accepted a finding when the build began. */
    public boolean isListed(String owner, FindingId id) {
        return Acceptance.decide(entriesFor(owner, id), /* followsFault= */ true, /* acceptsAll= */ false);
    }

    public boolean accepts(String owner, FindingId id) {
        return Acceptance.decide(entriesFor(owner, id), /* followsFault= */ true, acceptsAll);
    }

    /** Separates the accepted findings of tests from their failures, and saves the new ones. */
    public void applyTo(List<TestOutcome> outcomes) {
        List<SuiteFinding> added = new ArrayList<>();
        for (TestOutcome outcome : outcomes) {
            for (TestFailure failure : List.copyOf(outcome.failures)) {
                SuiteFinding finding = failure.finding();
                if (finding.id() != null && accepts(finding.owner(), finding.id())) {
                    outcome.failures.remove(failure);
                    outcome.accepted.add(finding);
                    if (!isListed(finding.owner(), finding.id())) {
                        added.add(finding);
                    }
                }
            }
        }
        if (!added.isEmpty()) {
            AcceptedFile.update(top, file -> added.forEach(finding -> save(finding, file)));
            Progress.print("Added " + Quantities.count(added.size(), "finding") + " to " + AcceptedFile.NAME + ".");
        }
    }

    private void save(SuiteFinding finding, AcceptedFile file) {
        FindingId id = Objects.requireNonNull(finding.id());
        Set<AcceptedFinding> imprecise = entriesFor(finding.owner(), id).collect(Collectors.toSet());
        file.addFinding(new AcceptedFinding(finding.owner(), id, Set.of(), scope), imprecise, finding.comment());
        file.removeFindings(imprecise);
    }

    /** Returns the entries of a test that name none of its findings. */
    public Stream<AcceptedFinding> staleEntriesOf(TestResult test) {
        return entries.stream()
                .filter(entry -> entry.isOfTest(test.key(), scope))
                .filter(entry -> Stream.concat(test.accepted().stream(), test.findings().stream())
                        .map(SuiteFinding::id)
                        .noneMatch(id -> id != null && entry.names(id)));
    }
}
