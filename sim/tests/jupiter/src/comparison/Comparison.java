package comparison;

import comparison.Fixture.SimAll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Generates the fixtures in the working directory, which must be on the class path, and prints each difference to standard error. */
public final class Comparison {
    private Comparison() {}

    /** The arguments are the number of choices whose combinations must all occur, a seed, and optionally the names of the fixtures to run. */
    public static void main(String[] arguments) throws IOException {
        List<String> names = List.of(arguments).subList(2, arguments.length);
        List<Fixture> fixtures =
                Combinations.covering(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1])).stream()
                        .filter(fixture -> names.isEmpty() || names.contains(fixture.name()))
                        .toList();
        compile(fixtures);
        List<Fixture> differences = new ArrayList<>();
        for (SimAll mode : SimAll.values()) {
            List<Fixture> group =
                    fixtures.stream().filter(each -> each.has(mode)).toList();
            Launch allPlain = Launch.plain(selectors(group, true));
            Launch allSimulated = Launch.simulated(selectors(group, false), mode);
            for (Fixture fixture : group) {
                Launch plain = allPlain.of(fixture);
                Launch simulated = allSimulated.of(fixture);
                if (plain.results().isEmpty() || plain.calls().isEmpty()) {
                    throw new IllegalStateException("plain Jupiter did not execute " + fixture);
                }
                new ResultCheck(fixture, plain, simulated)
                        .findDifference()
                        .or(new CallCheck(fixture, plain, simulated)::findDifference)
                        .ifPresent(difference -> {
                            differences.add(fixture);
                            System.err.println(fixture + "\n    " + difference);
                        });
            }
        }
        System.err.println(differences.size() + " of " + fixtures.size() + " fixtures differ");
        System.exit(differences.isEmpty() && !fixtures.isEmpty() ? 0 : 1);
    }

    private static List<? extends DiscoverySelector> selectors(List<Fixture> fixtures, boolean isOracle) {
        return fixtures.stream()
                .map(fixture -> DiscoverySelectors.selectClass(new FixtureSource(fixture, isOracle).selectedClass()))
                .toList();
    }

    private static void compile(List<Fixture> fixtures) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn"));
        for (Fixture fixture : fixtures) {
            for (FixtureSource source : List.of(new FixtureSource(fixture, true), new FixtureSource(fixture, false))) {
                Path file =
                        Files.createDirectories(Path.of(source.packageName())).resolve(fixture.name() + ".java");
                arguments.add(Files.writeString(file, source.text()).toString());
            }
        }
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("the fixtures do not compile");
        }
    }
}
