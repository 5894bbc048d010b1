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
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Checks that a reader of {@code docs/tutorial.md} gets the output that the page shows. With {@code -Ddocs.update}, the test renews that output. */
class TutorialTest {
    private static final Path PAGE = Path.of("../docs/tutorial.md");
    private static final String WRONG = "query().thenApply(newest -> newest.value());";
    private static final String RIGHT = "query().thenCompose(newest -> store(newest.version(), newest.value()));";

    /** The groups are the violation, the seed, the minimal plan and the events. */
    private static final Pattern REPORT = Pattern.compile(
            "(?s)(Assertion failed [^\\n]*\\(seed (\\d+), .*?\\n)  core .*?\\n\\n(.*?\\n)\\n(The contradicting operations.*?\\n)\\n");

    @TempDir
    Path directory;

    @Test
    void the_code_on_the_page_is_part_of_the_project() throws IOException {
        StringBuilder shown = new StringBuilder();
        for (Path file : sources()) {
            shown.append(Files.readString(file));
        }
        String code = shown + shown.toString().replace(WRONG, RIGHT);
        assertThat(shown).containsOnlyOnce(WRONG);
        assertThat(blocks("java"))
                .allSatisfy(block -> assertThat(code).containsIgnoringWhitespaces(block))
                .anyMatch(block -> block.contains(RIGHT));
    }

    @Test
    @Tag("nightly")
    void the_fixed_register_passes() throws Exception {
        assertThat(failures(RIGHT)).isEmpty();
    }

    @Test
    @Tag("nightly")
    void the_reader_finds_the_bug_as_shown() throws Exception {
        String text = failures(WRONG).get(0).replace(System.lineSeparator(), "\n");
        Matcher report = REPORT.matcher(text);
        assertThat(report.find()).as(text).isTrue();
        List<String> expected = List.of(
                report.group(1) + "…\n" + report.group(3) + "…\nReplay: mvn test -Dtest=RegisterTest#is_atomic"
                        + " -Dsim.plan=target/sim/RegisterTest.is_atomic/" + report.group(2) + ".plan\n",
                report.group(4));
        if (System.getProperty("docs.update") != null) {
            String page = Files.readString(PAGE);
            List<String> old = blocks("text");
            Files.writeString(PAGE, page.replace(old.get(0), expected.get(0)).replace(old.get(1), expected.get(1)));
        }
        assertThat(blocks("text")).as("renew the page with -Ddocs.update").startsWith(expected.get(0), expected.get(1));
    }

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```\n")
                .matcher(Files.readString(PAGE))
                .results()
                .map((MatchResult block) -> block.group(1))
                .toList();
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("examples/tutorial/src"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /** Runs the project's test with the given code for a read, and returns its reports. */
    private List<String> failures(String read) throws Exception {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", directory.toString()));
        for (Path file : sources()) {
            Path copy = directory.resolve(file.getFileName());
            arguments.add(Files.writeString(copy, Files.readString(file).replace(WRONG, read))
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(loader.loadClass("tutorial.RegisterTest")))
                                    .build(),
                            listener);
            assertThat(listener.getSummary().getTestsStartedCount()).isPositive();
            return listener.getSummary().getFailures().stream()
                    .map(failure -> failure.getException().getMessage())
                    .toList();
        }
    }
}
