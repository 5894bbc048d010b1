package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.scenarios.production.ProductionScenario;
import dev.ariadne.scenarios.steps.StepScenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A known change to the code: a patch and its expected result.
 *
 * @param name the patch's file name without the extension
 * @param patch the file
 * @param kind the expected result
 * @param summary a one-line description of the change
 * @param rows the IDs, such as {@code RC-01}, of matching mistakes that other implementations have made; may be empty
 * @param expected the oracles that detect it for the right reason; for a {@link Kind#BENIGN} change, those that may
 *     fail
 * @param scenario the scenario in which they detect it
 * @param test a unit test that fails with the change, for changes that no saved plan detects
 * @param modules the modules whose sources it changes
 * @param hash the hash of the change, without the header
 */
record PlantedBug(
        String name,
        Path patch,
        Kind kind,
        String summary,
        List<String> rows,
        List<String> expected,
        PlanSource scenario,
        Optional<String> test,
        List<String> modules,
        String hash) {
    /** The expected result of a change. */
    enum Kind {
        /** An oracle finds it. */
        BUG,
        /** No oracle fails, because the changed code is also correct. */
        BENIGN,
        /** Runs of the same seed differ. */
        LEAK,
        /** The simulator injects milder faults than it claims, which its tests must detect. */
        HARNESS;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String ENDING = ".patch";
    private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();
    private static final Pattern CHANGED = Pattern.compile("(?m)^\\+\\+\\+ (?:b/)?(\\S+)");
    private static final Pattern SOURCE = Pattern.compile("([a-z/]+)/src/main/java/.*\\.java");

    PlantedBug {
        rows = List.copyOf(rows);
        expected = List.copyOf(expected);
        modules = List.copyOf(modules);
    }

    /**
     * Returns all patches in a folder and its subfolders. Bugs come first, and patches of the same kind are ordered by
     * name.
     */
    static List<PlantedBug> all(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ENDING))
                    .map(PlantedBug::read)
                    .sorted(Comparator.comparing((PlantedBug bug) -> bug.kind).thenComparing(bug -> bug.name))
                    .toList();
        }
    }

    private static PlantedBug read(Path file) {
        try {
            return parse(file, Files.readString(file));
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.reason(e));
        }
    }

    /**
     * Parses a patch. Its header has the lines {@code summary:} and {@code expect:}, and optionally {@code kind:},
     * {@code row:}, {@code scenario:} and {@code test:}, in any order. The input for {@code git apply} follows. Other
     * lines, such as {@code note:}, are ignored.
     *
     * @throws UsageException if a required part is missing, or the kind or scenario is unknown
     */
    static PlantedBug parse(Path file, String text) {
        String fileName = file.getFileName().toString();
        Kind kind = kind(file, text);
        return new PlantedBug(
                fileName.substring(0, fileName.length() - ENDING.length()),
                file,
                kind,
                required(file, text, "summary"),
                list(text, "row"),
                kind == Kind.BUG ? COMMAS.splitToList(required(file, text, "expect")) : list(text, "expect"),
                scenario(file, text),
                field(text, "test"),
                modules(file, text),
                hash(text));
    }

    /**
     * Returns the path of the saved plan, which fails with the bug and passes without it. Most bugs have such a plan.
     */
    Path plan() {
        return patch.resolveSibling(name + ".plan");
    }

    /** Returns whether the scenario runs on machines, where a seed costs seconds of CPU time. */
    boolean runsOnMachines() {
        return !(scenario instanceof Scenario || scenario instanceof StepScenario);
    }

    /** Returns whether a scenario of the step scheduler runs the same program as this change's own scenario. */
    boolean suits(StepScenario other) {
        boolean isOfReplica =
                scenario == StepScenario.REPLICA || scenario.text().equals(ProductionScenario.REPLICA_NAME);
        return other == StepScenario.REPLICA ? isOfReplica : !isOfReplica && !runsOnMachines();
    }

    /** Returns the files that the patch changes, relative to the root of the checkout. */
    List<Path> changedFiles() throws IOException {
        return CHANGED.matcher(Files.readString(patch))
                .results()
                .map(match -> Path.of(match.group(1)))
                .distinct()
                .toList();
    }

    boolean hasPlan() {
        return Files.exists(plan());
    }

    /** Returns a copy with another scenario. */
    PlantedBug in(PlanSource other) {
        return new PlantedBug(name, patch, kind, summary, rows, expected, other, test, modules, hash);
    }

    private static String required(Path file, String text, String name) {
        return field(text, name)
                .orElseThrow(() ->
                        new UsageException(file + ": the line '" + name + ": …' is missing before the first change"));
    }

    private static List<String> list(String text, String name) {
        return field(text, name).map(COMMAS::splitToList).orElse(List.of());
    }

    private static Kind kind(Path file, String text) {
        String word = field(text, "kind").orElse(Kind.BUG.text());
        for (Kind kind : Kind.values()) {
            if (kind.text().equals(word)) {
                return kind;
            }
        }
        throw new UsageException(file + ": the kind must be bug, benign, leak or harness, not '" + word + "'");
    }

    private static PlanSource scenario(Path file, String text) {
        try {
            return field(text, "scenario").map(ScenarioChoice::named).orElse(Scenario.SWARM);
        } catch (UsageException e) {
            throw new UsageException(file + ": " + e.getMessage());
        }
    }

    private static Optional<String> field(String text, String name) {
        return text.lines()
                .takeWhile(line -> !isChange(line))
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).trim())
                .filter(line -> !line.isEmpty())
                .findFirst();
    }

    private static boolean isChange(String line) {
        return line.startsWith("---") || line.startsWith("diff ");
    }

    private static String hash(String text) {
        StringBuilder change = new StringBuilder();
        text.lines()
                .dropWhile(line -> !isChange(line))
                .forEach(line -> change.append(line).append('\n'));
        String hash =
                Hashing.sha256().hashString(change, StandardCharsets.UTF_8).toString();
        return hash.substring(0, 12);
    }

    private static List<String> modules(Path file, String text) {
        TreeSet<String> modules = new TreeSet<>();
        Matcher changed = CHANGED.matcher(text);
        while (changed.find()) {
            Matcher source = SOURCE.matcher(changed.group(1));
            if (!source.matches()) {
                throw new UsageException(
                        file + ": a patch may change only MODULE/src/main/java/….java, not '" + changed.group(1) + "'");
            }
            modules.add(source.group(1));
        }
        if (modules.isEmpty()) {
            throw new UsageException(file + ": changes no file");
        }
        return List.copyOf(modules);
    }
}
