package dev.ariadne.maven;

import static dev.ariadne.maven.SurefireConfiguration.child;
import static dev.ariadne.maven.SurefireConfiguration.set;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoFailureException;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/** Translates the suite files of TestNG, which the JUnit Platform cannot run. Each {@code <test>} becomes one run of Surefire. */
final class TestNgSuites {
    private static final int DEPTH_MAX = 20;

    /** A {@code <test>} with its enclosing {@code <suite>}. */
    record Test(Xpp3Dom suite, Xpp3Dom test) {
        /** Returns the classes, methods and packages in the syntax of {@code -Dtest}. */
        String selection() {
            List<String> patterns = new ArrayList<>();
            for (Xpp3Dom type : below(test, "classes", "class")) {
                String name = type.getAttribute("name");
                String included = names(below(type, "methods", "include"), "+").replace(".*", "*");
                String excluded = names(below(type, "methods", "exclude"), "+").replace(".*", "*");
                patterns.add(name + (included.isEmpty() ? "" : "#" + included));
                if (!excluded.isEmpty()) {
                    patterns.add("!" + name + "#" + excluded);
                }
            }
            for (Xpp3Dom each : inherited("packages", "package")) {
                String name = each.getAttribute("name");
                patterns.add(name.endsWith(".*") ? name.replace('.', '/') + "*/*" : name.replace('.', '/') + "/*");
            }
            return String.join(",", patterns);
        }

        /** Applies the parameters and the listeners. TestNG also reads its parameters from system properties. */
        void applyTo(Xpp3Dom configuration) {
            for (Xpp3Dom parameter : inherited("parameter")) {
                set(
                        child(configuration, "systemPropertyVariables"),
                        parameter.getAttribute("name"),
                        parameter.getAttribute("value"));
            }
            String listeners = below(suite, "listeners", "listener").stream()
                    .map(each -> each.getAttribute("class-name"))
                    .collect(Collectors.joining(","));
            setIfAny(child(configuration, "systemPropertyVariables"), "testng.listeners", listeners);
            setIfAny(configuration, "groups", names(inherited("groups", "run", "include"), ","));
            setIfAny(configuration, "excludedGroups", names(inherited("groups", "run", "exclude"), ","));
        }

        private List<Xpp3Dom> inherited(String... path) {
            return Stream.concat(below(suite, path).stream(), below(test, path).stream())
                    .toList();
        }
    }

    private TestNgSuites() {}

    /** Returns the tests of the configuration's suite files, or an empty list if it has none. */
    static List<Test> of(Xpp3Dom configuration, Path module) throws MojoFailureException {
        List<Test> tests = new ArrayList<>();
        Xpp3Dom files = configuration.getChild("suiteXmlFiles");
        for (Xpp3Dom file : files == null ? new Xpp3Dom[0] : files.getChildren()) {
            read(module.resolve(file.getValue()), tests, 0);
        }
        return tests;
    }

    private static void read(Path file, List<Test> tests, int depth) throws MojoFailureException {
        Xpp3Dom suite;
        try (InputStream in = Files.newInputStream(file)) {
            suite = Xpp3DomBuilder.build(in, null);
        } catch (IOException | XmlPullParserException e) {
            throw new MojoFailureException("Cannot read the TestNG suite " + file + ": " + e);
        }
        boolean hasSelectors = !below(suite, "method-selectors").isEmpty()
                || !below(suite, "test", "method-selectors").isEmpty();
        boolean definesGroups = !below(suite, "groups", "define").isEmpty()
                || !below(suite, "test", "groups", "define").isEmpty();
        if (hasSelectors || definesGroups || depth > DEPTH_MAX) {
            throw new MojoFailureException("The TestNG suite " + file
                    + " has method selectors, defines groups or includes itself, which Ariadne does not support."
                    + " Replace the suite with includes and groups in the POM.");
        }
        for (Xpp3Dom nested : below(suite, "suite-files", "suite-file")) {
            read(file.resolveSibling(nested.getAttribute("path")), tests, depth + 1);
        }
        below(suite, "test").forEach(test -> tests.add(new Test(suite, test)));
    }

    private static List<Xpp3Dom> below(Xpp3Dom parent, String... path) {
        Stream<Xpp3Dom> found = Stream.of(parent);
        for (String name : path) {
            found = found.flatMap(each -> Stream.of(each.getChildren(name)));
        }
        return found.toList();
    }

    private static String names(List<Xpp3Dom> elements, String separator) {
        return elements.stream().map(each -> each.getAttribute("name")).collect(Collectors.joining(separator));
    }

    private static void setIfAny(Xpp3Dom parent, String name, String value) {
        if (!value.isEmpty()) {
            set(parent, name, value);
        }
    }
}
