package dev.ariadne.sim.suite.run;

import com.google.common.base.Splitter;
import com.google.common.base.Throwables;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/** Writes and reads the value of {@code -Dsim.order}: a few tests separated by commas, or a file with the unique ID or the name of a test on each line. */
public final class TestOrder {
    private static final int INLINE_MAX = 3;

    private TestOrder() {}

    /** @param folder receives the file, if the order needs one */
    static String write(List<SelectedTest> tests, OutputFolder folder) {
        if (tests.size() <= INLINE_MAX && tests.stream().allMatch(TestOrder::isIdentifiedByKey)) {
            return tests.stream().map(SelectedTest::key).collect(Collectors.joining(","));
        }
        String text = tests.stream().map(test -> lineOf(test) + "\n").collect(Collectors.joining());
        String name = "order-" + HexFormat.of().toHexDigits(text.hashCode()) + ".txt";
        OutputFolder.write(folder.folder().resolve(name), text);
        return folder.pathOf(name);
    }

    /** An ID with the parameters of a JUnit 4 test may differ in the replay. */
    private static String lineOf(SelectedTest test) {
        return !test.place().isEmpty() && isInOwnClass(test)
                ? test.key()
                : test.id().replace("\n", "%0A").replace("\r", "%0D");
    }

    private static boolean isIdentifiedByKey(SelectedTest test) {
        return isInOwnClass(test) && test.number() == 1;
    }

    private static boolean isInOwnClass(SelectedTest test) {
        return test.group().endsWith(":" + test.type().getName() + "]");
    }

    private static boolean isKey(String name) {
        return !name.startsWith("[");
    }

    /** @throws BadSettingException if the value names a test that does not exist */
    public static List<SelectedTest> read(
            String value, Function<List<DiscoverySelector>, List<SelectedTest>> discovery) {
        boolean isInline = value.contains("#");
        List<String> names = isInline
                ? Splitter.on(',').trimResults().splitToList(value)
                : linesOf(BuildTool.top().resolve(value));
        Map<String, SelectedTest> found = new HashMap<>();
        try {
            List<DiscoverySelector> selectors = names.stream()
                    .<DiscoverySelector>map(name -> isKey(name)
                            ? DiscoverySelectors.selectClass(name.replaceFirst("#.*", ""))
                            : DiscoverySelectors.selectUniqueId(name))
                    .toList();
            for (SelectedTest test : discovery.apply(selectors)) {
                found.put(test.key(), test);
                found.put(test.id(), test);
            }
        } catch (JUnitException e) {
            throw rejected("cannot find the tests of '" + value + "' (" + Throwables.getRootCause(e) + ")");
        }
        return names.stream()
                .map(name -> Optional.ofNullable(found.get(
                                isKey(name) ? name : UniqueId.parse(name).toString()))
                        .orElseThrow(() -> rejected("there is no test " + name)))
                .toList();
    }

    private static List<String> linesOf(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (IOException e) {
            throw rejected("cannot read " + file);
        }
    }

    private static BadSettingException rejected(String cause) {
        return new BadSettingException(
                SimOption.ORDER + ": " + cause + ". Name tests as in com.acme.CartTest#adds, or a file from a report.");
    }
}
