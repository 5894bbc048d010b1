package dev.ariadne.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TourTest {
    @TempDir
    Path directory;

    @AfterEach
    void forgetArchives() {
        System.clearProperty("ariadne.archives");
    }

    /** The first tour creates the {@link ClassArchive}, so the replay also shows that the archive does not change the hash. */
    @Test
    @Tag("live")
    @Tag("rotated")
    void tour_finds_the_bug_replays_it_and_passes_after_the_fix(@TempDir Path archives) throws IOException {
        System.setProperty("ariadne.archives", archives.toString());
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        String report = tour(0, "-Dsim.failures=1", "-Dsim.threads=1");
        ProcessHandle.current()
                .children()
                .filter(child -> !others.contains(child))
                .forEach(dump -> dump.onExit().join());
        assertUsable(new ClassArchive(archives, System.getProperty("java.class.path")));

        Path server = TourProject.in(directory).server();
        List<String> source = new ArrayList<>(Files.readAllLines(server));
        int write = 1 + source.indexOf(find("(?m)^( +notes\\.write\\(.*)", String.join("\n", source)));
        assertThat(report).contains("notes.txt", "never synced", "NoteServer.java:" + write, "Fix the bug");
        assertThat(report.lines()).hasSizeLessThan(60);
        assertThat(Path.of("..").resolve(find("Page: +(\\S+)", report)))
                .content()
                .contains("notes.txt");

        String replay =
                tour(0, find("Replay: \\./ariadne tour --dir '.*' (.*)", report).split(" "));
        String hash = "Trace: .*(hash \\p{XDigit}{16})";
        assertThat(find(hash, replay)).isEqualTo(find(hash, report));

        source.add(write, "notes.getFD().sync();");
        Files.write(server, source);
        assertThat(tour(0, "-Dsim.seeds=5", "-Dsim.threads=1"))
                .contains("5 seeds passed")
                .doesNotContain("Fix the bug");
    }

    @Test
    @Tag("nightly")
    void sources_are_compiled_again_only_after_a_change() throws IOException {
        TourProject project = TourProject.in(directory);
        project.compile();
        Path marker = Files.createFile(directory.resolve("target/tour-classes/marker"));

        project.compile();
        assertThat(marker).exists();

        Files.writeString(project.server(), Files.readString(project.server()) + "// changed\n");
        project.compile();
        assertThat(marker).doesNotExist();
    }

    @Test
    void compile_error_is_reported_in_one_line() throws IOException {
        Path server = TourProject.in(directory).server();
        Files.writeString(server, "package notes;\nclass NoteServer {");
        assertThat(tour(2).lines().filter(line -> line.startsWith("ariadne: ")))
                .singleElement()
                .asString()
                .startsWith("ariadne: " + server + ":2: ")
                .endsWith("delete " + directory + " to start again");
    }

    @Test
    void directory_with_other_files_is_left_alone() throws IOException {
        Path own = Files.writeString(directory.resolve("pom.xml"), "mine");
        assertThat(tour(2)).hasLineCount(1).contains(directory + " is not empty", "--dir");
        assertThat(own).hasContent("mine");
    }

    /** A JVM silently ignores an archive that does not match its options, so only its log shows that it shares classes. */
    private void assertUsable(ClassArchive archive) throws IOException {
        assertThat(archive.isComplete()).isTrue();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-Xlog:class+load", "--dry-run"));
        command.addAll(archive.options(directory));
        command.add(TourRunner.class.getName());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains(TourRunner.class.getName() + " source: shared objects file");
    }

    private String tour(int expectedStatus, String... options) {
        List<String> arguments = new ArrayList<>(List.of("tour", "--dir", directory.toString()));
        arguments.addAll(List.of(options));
        StringWriter text = new StringWriter();
        int status = Console.run(text, text, arguments);
        assertThat(status).as(text.toString()).isEqualTo(expectedStatus);
        return text.toString();
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in:%n%s", pattern, text).isTrue();
        return matcher.group(1);
    }
}
