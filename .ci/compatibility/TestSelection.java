import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Decides which test classes of the releases run. It prints a line for each class, whose columns are separated by tabs: RELEASE:FOLDER, the class,
 * either "selected" or the reason for omitting the class, "pool" if a sample may contain it or else "other", and the source files that the class needs.
 */
final class TestSelection {
    private static final String SELECTED = "selected";
    private static final Pattern SLOW = Pattern.compile("@Tag\\(\"(live|nightly|fuzz)\"");

    /** A version of a module whose tests run. The map has the known differences of each of those tests. */
    private record Covered(TestModule module, Map<String, List<String>> tests) {}

    private final Path here;
    private final List<String> named;
    private final List<String> kept;
    private final List<Covered> covered = new ArrayList<>();

    private TestSelection(Path here, List<String> named) {
        this.named = named;
        this.here = here;
        kept = rows("kept").stream().map(row -> row[0]).toList();
    }

    /**
     * The arguments are the folder of this file, today's checkout, the classes that the user has named (one on each line), and the checkouts of the
     * releases, newest first. Today's checkout is an empty string if its tests do not cover the libraries under test.
     */
    public static void main(String[] arguments) {
        TestSelection selection =
                new TestSelection(Path.of(arguments[0]), arguments[2].lines().toList());
        if (!arguments[1].isEmpty()) {
            for (TestModule module : TestModule.allOf(Path.of(arguments[1]))) {
                Covered today = new Covered(module, new HashMap<>());
                module.tests.forEach(test -> today.tests.put(test, List.of()));
                selection.covered.add(today);
            }
        }
        for (int i = 3; i < arguments.length; i++) {
            selection.print(Path.of(arguments[i]), i == 3);
        }
    }

    private void print(Path checkout, boolean isPrevious) {
        String release = checkout.getFileName().toString();
        Map<String, String> kinds = new HashMap<>();
        rows("released/" + release + ".tests").forEach(row -> kinds.put(row[0] + " " + row[1], row[2]));
        List<String> known = rows("known").stream()
                .filter(row -> List.of(row[0].split(",")).contains(release))
                .map(row -> row[1])
                .toList();
        for (TestModule module : TestModule.allOf(checkout)) {
            Covered running = new Covered(module, new HashMap<>());
            for (String test : module.tests) {
                Path source = module.sources.get(test);
                boolean isAdded = Files.exists(here.resolve("added/" + release).resolve(checkout.relativize(source)));
                String decision = isAdded || kept.contains(test)
                        ? SELECTED
                        : decide(test, kinds.getOrDefault(module.folder + " " + test, ""));
                List<String> differences = known.stream()
                        .filter(name -> name.startsWith(test + "#"))
                        .toList();
                if (!named.isEmpty()) {
                    decision =
                            named.stream().anyMatch(name -> ("." + test).endsWith("." + name)) ? SELECTED : "not named";
                } else if (known.contains(test)) {
                    decision = "listed in 'known'";
                } else if (decision.equals(SELECTED) && isRepeated(module, test, differences)) {
                    decision = "identical to a later test";
                } else if (decision.equals(SELECTED)) {
                    running.tests.put(test, differences);
                }
                boolean isInPool = (isAdded || isPrevious)
                        && !SLOW.matcher(TestModule.read(source)).find();
                List<String> columns = new ArrayList<>(
                        List.of(release + ":" + module.folder, test, decision, isInPool ? "pool" : "other"));
                if (decision.equals(SELECTED)) {
                    module.withHelpers(test)
                            .forEach(
                                    name -> columns.add(module.sources.get(name).toString()));
                }
                System.out.println(String.join("\t", columns));
            }
            covered.add(running);
        }
    }

    /** A test outside the libraries' packages acts as a user, even if its helper needs an internal to start a run or to find a report. */
    private static String decide(String test, String kind) {
        return switch (kind) {
            case "api" -> SELECTED;
            case "helper" -> test.startsWith("dev.ariadne.") ? "using internals through a helper" : SELECTED;
            case "internal" -> "using internals";
            case "unrelated" -> "abstract or using no library";
            default -> "not classified";
        };
    }

    private boolean isRepeated(TestModule module, String test, List<String> differences) {
        return covered.stream()
                .anyMatch(later -> later.module.artifact.equals(module.artifact)
                        && later.tests.containsKey(test)
                        && differences.containsAll(later.tests.get(test))
                        && module.isRepeatedIn(later.module, test));
    }

    private List<String[]> rows(String file) {
        return (Files.exists(here.resolve(file)) ? TestModule.read(here.resolve(file)) : "")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" ", -1))
                .toList();
    }
}
