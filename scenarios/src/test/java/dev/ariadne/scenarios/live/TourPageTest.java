package dev.ariadne.scenarios.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import dev.ariadne.raft.Jvms;
import dev.ariadne.scenarios.cli.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the pages of the tour with the code that ran. */
@Tag("live")
@Timeout(600)
@Tag("rotated")
class TourPageTest {
    private static final String SERVER = "target/tour/src/main/java/notes/NoteServer.java";
    private static final String TEST = "target/tour/src/test/java/notes/NoteServerTest.java";
    private static final String CLIENT = "target/tour/src/main/java/notes/NoteClient.java";

    /** Returns the file, the number and the text of each highlighted line. */
    private static final String HIGHLIGHTED = """
            [...document.querySelectorAll('#excerpts .named')].map(row =>
              [row.closest('figure').firstChild.textContent, row.firstChild.textContent, row.lastChild.textContent.trim()])""";

    @Test
    void pages_show_the_code_that_ran_and_not_other_files_with_its_names(@TempDir Path folder) throws Exception {
        NeedsBrowser.check();
        for (String name : List.of("NoteServer", "NoteServerTest", "NoteClient")) {
            Path other = folder.resolve("src/test/java/notes/" + name + ".java");
            MoreFiles.createParentDirectories(other);
            Files.writeString(other, "otherCode();\n".repeat(100));
        }

        Process tour = Jvms.of(Main.class, "tour")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(tour.getInputStream().readAllBytes(), UTF_8);
        assertThat(tour.waitFor()).as(output).isZero();

        Path reports = folder.resolve("target/sim/NoteServerTest.acknowledged_notes_survive_faults");
        try (Browser browser = open(folder, reports.resolve("1.html"), "#states tr")) {
            List<String> code = new ArrayList<>();
            for (Object each : (List<?>) browser.evaluate(HIGHLIGHTED)) {
                List<?> row = (List<?>) each;
                assertThat(row.get(0)).isIn(SERVER, TEST, CLIENT);
                List<String> source = Files.readAllLines(folder.resolve((String) row.get(0)));
                String line = source.get(Integer.parseInt((String) row.get(1)) - 1);
                assertThat(row.get(2)).isEqualTo(line.strip());
                code.add(line.strip());
            }
            assertThat(code)
                    .anyMatch(line -> line.startsWith("notes.write("))
                    .anyMatch(line -> line.contains("\"kept "))
                    .anyMatch(line -> line.startsWith("assertThat("));
        }
        try (Browser browser = open(folder, reports.resolve("coverage.html"), "table")) {
            List<?> files = (List<?>) browser.evaluate(
                    "[...document.querySelectorAll('table')].map(table => table.previousElementSibling.textContent)");
            assertThat(files.stream().map(String.class::cast)).containsExactlyInAnyOrder(SERVER, TEST, CLIENT);
        }
    }

    private static Browser open(Path folder, Path page, String awaited) throws Exception {
        return Browser.open(
                folder.resolve("browser"),
                page,
                "document.readyState === 'complete' && !!document.querySelector('" + awaited + "')");
    }
}
