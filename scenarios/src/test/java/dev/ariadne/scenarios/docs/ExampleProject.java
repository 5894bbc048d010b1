package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A project in {@code scenarios/examples}, whose test can run with a change to its sources. */
record ExampleProject(String name) {
    List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("examples", name, "src"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /** Compiles the project with one text replaced, runs a test class, and returns its reports. */
    List<String> failures(String test, String text, String replacement, Path directory) throws Exception {
        return failures(test, text, replacement, directory, Map.of());
    }

    /** Like {@link #failures}, but does not shrink. */
    List<String> unshrunkFailures(String test, String text, String replacement, Path directory) throws Exception {
        return failures(test, text, replacement, directory, Map.of("sim.shrink", "0"));
    }

    /** Like {@link #failures}, but stops at the first failing seed and does not shrink it, which costs much less. */
    List<String> firstFailure(String test, String text, String replacement, Path directory) throws Exception {
        return failures(test, text, replacement, directory, Map.of("sim.shrink", "0", "sim.failures", "1"));
    }

    private List<String> failures(
            String test, String text, String replacement, Path directory, Map<String, String> options)
            throws Exception {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", directory.toString()));
        StringBuilder all = new StringBuilder();
        for (Path file : sources()) {
            String source = Files.readString(file);
            all.append(source);
            arguments.add(Files.writeString(directory.resolve(file.getFileName()), source.replace(text, replacement))
                    .toString());
        }
        assertThat(all).containsOnlyOnce(text);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        try (URLClassLoader loader = loaderOf(directory)) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(loader.loadClass(test)))
                                    .configurationParameters(options)
                                    .build(),
                            listener);
            assertThat(listener.getSummary().getTestsStartedCount()).isPositive();
            return listener.getSummary().getFailures().stream()
                    .map(failure -> failure.getException().getMessage())
                    .toList();
        }
    }

    /** Hides the unchanged classes of the project, which may be on this module's class path. */
    private URLClassLoader loaderOf(Path directory) throws IOException {
        ClassLoader libraries = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String type, boolean resolve) throws ClassNotFoundException {
                if (type.startsWith(name + ".")) {
                    throw new ClassNotFoundException(type);
                }
                return super.loadClass(type, resolve);
            }
        };
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, libraries);
    }
}
