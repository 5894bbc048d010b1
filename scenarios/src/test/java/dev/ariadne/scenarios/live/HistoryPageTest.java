package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Report;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checker's HTML page in a browser. */
@Tag("live")
@Timeout(300)
class HistoryPageTest {
    /** Redraws the timeline, and returns the name of the row in which the read appears. */
    private static final String ROW_OF_READ = """
            (() => {
              const pen = document.getElementById('rows').getContext('2d'), texts = [];
              pen.fillText = (text, x, y) => texts.push({text, y, isName: pen.textAlign === 'right'});
              document.getElementById('fit').click();
              const read = texts.find(each => each.text.startsWith('re'));
              return texts.find(each => each.isName && Math.abs(each.y - read.y) < 5).text;
            })()""";

    private static final String VISIBLE_OPERATIONS = """
            [...document.querySelectorAll('.c-core rect, .intervals .l-core, .intervals .l-failing')]
              .map(each => each.getBoundingClientRect())
              .filter(box => box.width > 0 && box.left >= 0 && box.right <= innerWidth).length""";

    @Test
    void page_shows_the_core_at_every_width_and_each_operation_in_its_own_row(@TempDir Path folder) throws Exception {
        NeedsBrowser.check();
        Recorder recorder = new Recorder();
        recorder.write(0, 1, () -> {});
        recorder.write(1, 2, () -> {});
        recorder.read(2, () -> 1);
        Verdict verdict = LinearizabilityChecker.check(Models.register(), recorder.history(), Limits.steps(1_000));
        Path page = Files.writeString(
                folder.resolve("page.html"),
                Report.of("stale", "register", Models.register(), recorder.history(), verdict)
                        .html());
        try (Browser browser = new Browser(
                Browser.executable().orElseThrow(),
                folder.resolve("browser"),
                page.toUri().toString())) {
            while (!Boolean.TRUE.equals(
                    browser.evaluate("location.protocol === 'file:' && document.readyState === 'complete'"))) {
                Thread.sleep(100); // the timeout of the class ends this loop
            }
            for (int width : List.of(390, 720, 1280)) {
                browser.showOn(width, 900, false);
                assertThat(browser.evaluate(VISIBLE_OPERATIONS))
                        .as("width %s", width)
                        .isEqualTo(2L);
                assertThat(browser.evaluate(ROW_OF_READ)).as("width %s", width).isEqualTo("2");
            }
        }
    }
}
