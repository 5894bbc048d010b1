package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Joiner;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.lab.planted.PlantedBug.Kind;
import dev.ariadne.scenarios.lab.planted.PlantedBugResult.First;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings for detecting planted changes. For a bug or a benign change, the oracles check ranges of seeds. For a
 * determinism leak, each seed is run twice.
 *
 * @param ranges the number of seed ranges; null for the default of the change's kind
 * @param seeds the number of seeds in each range; null for the default
 * @param jobs the number of concurrent runs; null for one per processor
 */
record BugHunt(
        @Nullable Integer ranges,
        @Nullable Long seeds,
        @Nullable Integer jobs) {
    /** The name under which a determinism leak is reported, in place of an oracle's name. */
    static final String PROOF = "prove";

    private static final Pattern DIFFERS = Pattern.compile(".* DIFFER, first seed (\\d+)");

    /**
     * Returns whether runs can detect this kind of change. Runs cannot detect a change that weakens the simulator; only
     * the simulator's unit tests can.
     */
    static boolean hunts(Kind kind) {
        return kind != Kind.HARNESS;
    }

    int ranges(PlantedBug bug) {
        return bug.kind() == Kind.LEAK
                ? 1
                : ranges != null ? ranges : bug.kind() == Kind.BENIGN || bug.runsOnMachines() ? 1 : 5;
    }

    long seeds(PlantedBug bug) {
        long usual = bug.runsOnMachines() ? 100 : bug.kind() == Kind.BENIGN ? 500 : 600;
        return bug.kind() == Kind.LEAK ? 20 : seeds != null ? seeds : usual;
    }

    /** @throws UsageException if the run fails unexpectedly */
    PlantedBugResult run(PlantedBug bug, Checkout checkout, WarmJvm warm) throws IOException {
        return new PlantedBugResult(
                bug,
                seeds(bug),
                bug.kind() == Kind.LEAK ? leak(bug, PlantedJvm.of(bug, checkout)) : firsts(bug, checkout, warm));
    }

    /** Plants a bug, and describes the first seed of the corpus that fails. Returns nothing if all seeds pass. */
    Optional<String> inCorpus(PlantedBug bug, Checkout checkout, WarmJvm warm) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("corpus-hunt"));
        addJobs(arguments);
        List<String> failures = new ArrayList<>();
        Consumer<String> onLine = line -> {
            if (line.startsWith(CorpusHuntCommand.ANSWER)) {
                failures.add(line.substring(CorpusHuntCommand.ANSWER.length()));
            }
        };
        OptionalInt swapped = warm.hunt(bug, arguments, onLine);
        int exit = swapped.isPresent()
                ? swapped.getAsInt()
                : shortLived(bug, checkout).run(arguments, onLine);
        if (exit == 0 && failures.isEmpty()) {
            arguments.add("--machines");
            exit = shortLived(bug, checkout).run(arguments, onLine);
        }
        require(exit == 0, bug, exit);
        return failures.stream().findFirst();
    }

    /** The corpus is too short for the optimizing compiler to pay off. */
    private static PlantedJvm shortLived(PlantedBug bug, Checkout checkout) throws IOException {
        return new PlantedJvm(
                bug.name(), checkout.plant(bug), List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=400m"));
    }

    private List<First> firsts(PlantedBug bug, Checkout checkout, WarmJvm warm) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("hunt", bug.scenario().text()));
        arguments.addAll(List.of("--ranges", String.valueOf(ranges(bug)), "--seeds", String.valueOf(seeds(bug))));
        if (bug.kind() == Kind.BENIGN && !bug.expected().isEmpty()) {
            arguments.addAll(List.of("--ignore", Joiner.on(',').join(bug.expected())));
        }
        addJobs(arguments);
        List<First> firsts = new ArrayList<>();
        Consumer<String> onLine = line -> {
            if (line.startsWith(HuntCommand.ANSWER)) {
                firsts.add(First.parse(line.substring(HuntCommand.ANSWER.length())));
            }
        };
        // A machine loads its own copy of the classes, which a swap would not reach.
        OptionalInt swapped = bug.runsOnMachines() ? OptionalInt.empty() : warm.hunt(bug, arguments, onLine);
        int exit = swapped.isPresent()
                ? swapped.getAsInt()
                : PlantedJvm.of(bug, checkout).run(arguments, onLine);
        require(exit == 0 && firsts.size() == ranges(bug), bug, exit);
        return firsts;
    }

    private List<First> leak(PlantedBug bug, PlantedJvm planted) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("prove", bug.scenario().text(), "--seeds", String.valueOf(seeds(bug))));
        addJobs(arguments);
        List<First> firsts = new ArrayList<>();
        int exit = planted.run(arguments, line -> {
            Matcher differs = DIFFERS.matcher(line);
            if (differs.matches()) {
                firsts.add(new First(Long.parseLong(differs.group(1)), PROOF));
            }
        });
        require(exit == (firsts.isEmpty() ? 0 : 1), bug, exit);
        return List.of(firsts.isEmpty() ? First.NONE : firsts.get(0));
    }

    private void addJobs(List<String> arguments) {
        if (jobs != null) {
            arguments.addAll(List.of("--jobs", String.valueOf(jobs)));
        }
    }

    private static void require(boolean holds, PlantedBug bug, int exit) {
        Arguments.require(holds, "the run with " + bug.name() + " planted ended unexpectedly, with exit code " + exit);
    }
}
