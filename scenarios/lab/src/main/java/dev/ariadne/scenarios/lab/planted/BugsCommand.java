package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Joiner;
import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.lab.planted.PlantedBug.Kind;
import dev.ariadne.scenarios.lab.planted.PlantedBugResult.First;
import dev.ariadne.scenarios.steps.StepScenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plants known bugs one at a time, and shows which oracle finds each. */
@Command(
        name = "bugs",
        mixinStandardHelpOptions = true,
        description = {
            "Inserts known bugs into the code one at a time, and shows which oracle finds each bug.",
            "",
            "Each bug is a patch in scenarios/bugs, which is applied to a copy of the sources. The command runs several"
                    + " ranges of seeds, and stops each range at its first failure. Some patches are benign and must"
                    + " cause no failure. Other patches break determinism, which 'prove' must detect. Results are saved"
                    + " for each Git commit, and are reused when the command runs again at that commit.",
            "",
            "Exit codes: 0 all results are as expected, 1 some are not, 2 usage error.",
            ""
        })
public final class BugsCommand extends BaseCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            description =
                    "Names of the patches to apply (default: all, or those whose code the scenario steps or steps-replica runs).")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--scenario",
            paramLabel = "SCENARIO",
            description = "Scenario to run (default: the one that each patch names).")
    private @Nullable String scenario;

    @Option(
            names = "--ranges",
            paramLabel = "N",
            description = "Number of seed ranges (default: 5, or 1 for benign patches and the scenario node).")
    private @Nullable Integer ranges;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description =
                    "Number of seeds in each range (default: 600; 500 for benign patches; 100 for the scenario node).")
    private @Nullable Long seeds;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of seeds to run in parallel (default: one per processor).")
    private @Nullable Integer jobs;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            description = "Directory for the results (default: scenarios/target/bugs-results).")
    @FileUse(Role.WRITES_FOLDER)
    private @Nullable Path results;

    @Option(names = "--markdown", description = "Only print the saved results of this commit, as Markdown.")
    private boolean markdown;

    @Option(names = "--check", description = "Only check that every patch still applies.")
    private boolean check;

    @Option(
            names = "--proofs",
            description = "Only replay the saved plan that reproduces each bug, once with the bug's patch and once"
                    + " without it.")
    private boolean proofs;

    @Option(
            names = "--corpus",
            description = "Only run the corpus of 'mvn test' with each bug, and show the first seed that fails.")
    private boolean corpus;

    @Option(names = "--save-plans", description = "Save a shrunk plan for each bug that is found and has no plan yet.")
    private boolean savePlans;

    @Override
    public Integer call() throws IOException {
        Arguments.require(jobs == null || jobs > 0, "--jobs must be at least 1, not " + jobs);
        Arguments.require(seeds == null || seeds > 0, "--seeds must be at least 1, not " + seeds);
        Arguments.require(ranges == null || ranges > 0, "--ranges must be at least 1, not " + ranges);
        Checkout checkout = Checkout.ofThisProgram();
        List<PlantedBug> bugs = choose(PlantedBug.all(checkout.bugs()));
        if (check) {
            return check(checkout, bugs);
        } else if (proofs) {
            return prove(checkout, bugs);
        }
        try (WarmJvm warm = new WarmJvm(checkout)) {
            if (corpus) {
                return runCorpus(checkout, bugs, warm);
            }
            return markdown ? show(checkout, bugs) : run(checkout, bugs, warm);
        }
    }

    private List<PlantedBug> choose(List<PlantedBug> all) {
        TreeMap<String, PlantedBug> byName = new TreeMap<>();
        all.forEach(bug -> byName.put(bug.name(), bug));
        for (String name : names) {
            Arguments.require(
                    byName.containsKey(name),
                    "unknown bug '" + name + "'; the bugs are "
                            + Joiner.on(", ").join(byName.keySet()));
        }
        PlanSource forAll = scenario == null ? null : ScenarioChoice.named(scenario);
        return all.stream()
                .filter(bug -> names.isEmpty()
                        ? !(forAll instanceof StepScenario steps) || bug.suits(steps)
                        : names.contains(bug.name()))
                .map(bug -> forAll == null ? bug : bug.in(forAll))
                .toList();
    }

    private int check(Checkout checkout, List<PlantedBug> bugs) throws IOException {
        for (PlantedBug bug : bugs) {
            checkout.check(bug);
        }
        out().println("all " + bugs.size() + " patches apply");
        return 0;
    }

    private int prove(Checkout checkout, List<PlantedBug> bugs) throws IOException {
        int wrong = 0;
        for (PlantedBug bug : bugs) {
            if (bug.hasPlan()) {
                PlantedJvm planted = PlantedJvm.of(bug, checkout);
                String objection = SavedPlanCheck.objection(bug, bug.plan(), planted);
                out().println(bug.name() + ": " + (objection == null ? "proved" : objection));
                wrong += objection == null ? 0 : 1;
            }
        }
        return wrong == 0 ? 0 : 1;
    }

    private int runCorpus(Checkout checkout, List<PlantedBug> chosen, WarmJvm warm) throws IOException {
        Arguments.require(
                scenario == null && ranges == null && seeds == null,
                "--corpus excludes --scenario, --ranges and --seeds, because the corpus determines the runs");
        List<PlantedBug> bugs =
                chosen.stream().filter(bug -> bug.kind() == Kind.BUG).toList();
        Arguments.require(
                names.isEmpty() || bugs.size() == chosen.size(),
                "--corpus applies only to bugs; remove the benign, leak and harness patches from the names");
        int found = 0;
        for (PlantedBug bug : bugs) {
            try {
                Optional<String> failure = new BugHunt(null, null, jobs).inCorpus(bug, checkout, warm);
                out().println(bug.name() + ": " + failure.orElse("not found"));
                out().flush();
                found += failure.isPresent() ? 1 : 0;
            } catch (UsageException e) {
                warn(String.valueOf(e.getMessage())); // Continue with the remaining bugs.
            }
        }
        out().println("The corpus found " + found + " of " + bugs.size() + " bugs.");
        return found == bugs.size() ? 0 : 1;
    }

    // Running the planted bugs.

    private int run(Checkout checkout, List<PlantedBug> bugs, WarmJvm warm) throws IOException {
        String commit = checkout.commit();
        boolean isChanged = commit.endsWith("-dirty");
        BugResults kept = isChanged ? BugResults.ofChangedTree() : BugResults.of(folder(checkout), commit);
        if (isChanged) {
            warn("results will not be saved, because the working tree has uncommitted changes");
        }
        List<PlantedBugResult> all = new ArrayList<>();
        int broken = 0;
        BugTable.head(out());
        for (PlantedBug bug : bugs) {
            try {
                if (BugHunt.hunts(bug.kind())) {
                    all.add(run(checkout, bug, kept, warm));
                }
            } catch (UsageException e) {
                broken++; // Continue with the remaining bugs.
                warn(String.valueOf(e.getMessage()));
            }
        }
        out().println();
        out().println(BugTable.sum(all) + (broken == 0 ? "" : ", " + broken + " could not be run"));
        return broken == 0 && all.stream().allMatch(PlantedBugResult::isAsExpected) ? 0 : 1;
    }

    private PlantedBugResult run(Checkout checkout, PlantedBug bug, BugResults kept, WarmJvm warm) throws IOException {
        BugHunt hunt = new BugHunt(ranges, seeds, jobs);
        PlantedBugResult before = kept.find(bug, hunt.seeds(bug), hunt.ranges(bug));
        if (before != null && !savesPlan(bug)) {
            BugTable.line(out(), before);
            return before;
        }
        PlantedBugResult caught = before == null ? hunt.run(bug, checkout, warm) : before;
        if (before == null) {
            kept.add(caught);
        }
        BugTable.line(out(), caught);
        if (savesPlan(bug)) {
            savePlan(caught, PlantedJvm.of(bug, checkout));
        }
        return caught;
    }

    private boolean savesPlan(PlantedBug bug) {
        return savePlans && bug.kind() == Kind.BUG;
    }

    private Path folder(Checkout checkout) {
        return results == null ? checkout.results() : results;
    }

    /** Tries the seeds in which an expected oracle found the bug, and saves the first plan that shrinks well. */
    private void savePlan(PlantedBugResult caught, PlantedJvm planted) throws IOException {
        PlantedBug bug = caught.bug();
        if (bug.hasPlan() && SavedPlanCheck.objection(bug, bug.plan(), planted) == null) {
            return;
        }
        for (int range = 0; range < caught.ranges().size(); range++) {
            First first = caught.ranges().get(range);
            if (bug.expected().contains(first.oracle())) {
                String said = SavedPlanCheck.save(bug, range * caught.seeds() + first.ordinal(), planted);
                out().println("  " + said);
                if (said.endsWith("is saved")) {
                    return;
                }
            }
        }
    }

    private int show(Checkout checkout, List<PlantedBug> bugs) throws IOException {
        String commit = checkout.commit().replace("-dirty", "");
        BugResults kept = BugResults.of(folder(checkout), commit);
        BugHunt hunt = new BugHunt(ranges, seeds, jobs);
        List<PlantedBugResult> all = new ArrayList<>();
        for (PlantedBug bug : bugs) {
            PlantedBugResult caught = kept.find(bug, hunt.seeds(bug), hunt.ranges(bug));
            if (caught != null) {
                all.add(caught);
            }
        }
        BugTable.markdown(out(), all);
        out().println();
        out().println("On " + commit + ": " + BugTable.sum(all) + ".");
        return 0;
    }
}
