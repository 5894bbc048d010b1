package dev.ariadne.scenarios.run;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.steps.StepScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** The selected seeds of the store's scenarios, as the corpus file stores them. */
public record SeedCorpus(List<Entry> entries) {
    /** The command that selects a new corpus. */
    public static final String COMMAND = "./ariadne corpus";

    /** The prefix of the condition that a kind of fault had an effect. */
    public static final String FAULT = "fault ";

    /** The prefix of a condition that the plan determines, so that no change of the store can lose it. */
    public static final String PLANNED = "plans ";

    private static final String HEADER = """
            # The seeds that 'mvn test' runs. '%s' writes this file.
            # Each line has a scenario, a seed, and some of the conditions that the seed reached when it was selected, separated by tabs.
            """.formatted(COMMAND);

    /** @param conditions the names of goals and rare protocol features that the seed reached when it was selected */
    public record Entry(PlanSource scenario, long seed, List<String> conditions) {
        public Entry {
            conditions = List.copyOf(conditions);
        }

        public boolean runsOnMachines() {
            return SeedCorpus.runsOnMachines(scenario);
        }
    }

    public SeedCorpus {
        entries = List.copyOf(entries);
    }

    /** Returns the corpus file of the checkout from which this class was compiled. */
    public static Path fileOfCheckout() {
        return Launcher.checkout()
                .orElseThrow(() ->
                        new UsageException("the corpus needs the sources, and this program is not within a checkout"))
                .resolve("scenarios/src/test/resources/corpus.tsv");
    }

    /** @throws UsageException if the file is unreadable or malformed */
    public static SeedCorpus read(Path file) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw invalid("cannot read " + file, FileErrors.reason(e));
        }
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank() && !lines.get(i).startsWith("#")) {
                entries.add(parse(file + ", line " + (i + 1), lines.get(i)));
            }
        }
        return new SeedCorpus(entries);
    }

    private static Entry parse(String where, String line) {
        List<String> fields = Splitter.on('\t').splitToList(line);
        Long seed = fields.size() < 2 ? null : Longs.tryParse(fields.get(1));
        if (seed == null) {
            throw invalid(where, "the line must begin with a scenario, a tab and a seed");
        }
        try {
            return new Entry(scenario(fields.get(0)), seed, fields.subList(2, fields.size()));
        } catch (IllegalArgumentException unknown) {
            throw invalid(where, "unknown scenario '" + fields.get(0) + "'");
        }
    }

    public static boolean runsOnMachines(PlanSource scenario) {
        return !(scenario instanceof Scenario || scenario instanceof StepScenario);
    }

    public static PlanSource scenario(String name) {
        return TestedSystem.of(name).scenario(name, null, List.of());
    }

    private static UsageException invalid(String where, String reason) {
        return new UsageException(where + ": " + reason + "; select a new corpus with " + COMMAND);
    }

    /** Replaces the seeds in a file, except those of the kept scenarios. Malformed lines are dropped, because a new selection is the remedy for them. */
    public void replace(Path file, List<PlanSource> kept) throws IOException {
        List<Entry> all = new ArrayList<>(entries);
        for (String line : Files.isRegularFile(file) ? Files.readAllLines(file) : List.<String>of()) {
            if (kept.stream().anyMatch(scenario -> line.matches(scenario.text() + "\t\\d{1,18}(\t.*)?"))) {
                all.add(parse(file.toString(), line));
            }
        }
        all.sort(Comparator.comparing(Entry::runsOnMachines));
        new SeedCorpus(all).write(file);
    }

    void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder(HEADER);
        for (Entry entry : entries) {
            text.append(entry.scenario.text()).append('\t').append(entry.seed);
            entry.conditions.forEach(condition -> text.append('\t').append(condition));
            text.append('\n');
        }
        Files.writeString(file, text);
    }

    public SeedCorpus filter(Predicate<Entry> isKept) {
        return new SeedCorpus(entries.stream().filter(isKept).toList());
    }

    /** Returns the seeds of a scenario. A scenario that is newer than the corpus gets its first seeds, so that it runs too. */
    public List<Long> seeds(PlanSource scenario) {
        List<Long> seeds = entriesOf(scenario).stream().map(Entry::seed).toList();
        return seeds.isEmpty() ? List.of(1L, 2L) : seeds;
    }

    public List<Entry> entriesOf(PlanSource scenario) {
        return entries.stream()
                .filter(entry -> entry.scenario.text().equals(scenario.text()))
                .toList();
    }

    /** Returns the scenarios that have seeds, in the order of the file. */
    public List<PlanSource> scenarios() {
        return entries.stream()
                .map(entry -> entry.scenario.text())
                .distinct()
                .map(SeedCorpus::scenario)
                .toList();
    }
}
