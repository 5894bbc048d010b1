package dev.ariadne.scenarios.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.list;

import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.oracle.ReplicaTrace;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.engine.cause.SourceFile;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTML page of a run in a browser. */
@Tag("live")
@Timeout(300)
@Tag("rotated")
class FailurePageTest {
    private static final List<Integer> WIDTHS = List.of(390, 1280, 2560);

    /** Redraws the chart, and counts the pairs of texts whose bounding boxes overlap. */
    private static final String OVERLAPS = """
            (() => {
              const pen = charts[0].canvas.getContext('2d'), texts = [];
              pen.fillText = (text, x, y) => texts.push([x, x + pen.measureText(text).width, y]);
              charts[0].draw();
              delete pen.fillText;
              charts[0].draw();
              const meet = (a, b) => a !== b && a[0] < b[1] && b[0] < a[1] && Math.abs(a[2] - b[2]) < 12;
              return texts.length < 5 ? -1 : texts.filter(a => texts.some(b => meet(a, b))).length;
            })()""";

    @TempDir
    Path folder;

    @BeforeEach
    void needsChromium() {
        NeedsBrowser.check();
    }

    /** Returns a run with an artificial violation on node 2. */
    private static Chronicle run() {
        Chronicle chronicle = new Chronicle();
        Trace trace = new Trace(chronicle);
        Run.of(Scenario.CALM.plan(1).withOperations(List.of()), trace);
        long end = chronicle.events().get(chronicle.events().size() - 1).time();
        trace.tellViolation(end, 2, "Test", "said to be <broken>");
        return chronicle;
    }

    private Browser open(Page page) throws Exception {
        return Browser.open(
                folder.resolve("browser"),
                Files.writeString(folder.resolve("page.html"), page.html()),
                "document.readyState === 'complete' && document.querySelectorAll('#states tr').length > 0 && !pending");
    }

    @Test
    void page_of_a_passing_run_lists_every_fault_and_steps_through_the_run_in_order() throws Exception {
        Chronicle chronicle = new Chronicle();
        Run.of(Scenario.SWARM.plan(17), new Trace(chronicle));
        long faults = chronicle.events().stream()
                .filter(event -> event.is(EventKind.NEMESIS))
                .count();

        try (Browser browser = open(new Page("passed", "", chronicle))) {
            browser.showOn(390, 800, false);
            List<?> steps = (List<?>) browser.evaluate(
                    "[...$('steps').children].map(step => step.querySelector('.at').nextSibling.textContent)");
            assertThat(steps.stream()
                            .filter(step -> step.toString().startsWith("FAULT "))
                            .count())
                    .isEqualTo(faults)
                    .isGreaterThan(8);

            browser.click("on");
            browser.click("on");
            assertThat(text(browser, "#step"))
                    .startsWith("Step 2 of " + steps.size())
                    .endsWith((String) steps.get(1));
            assertThat(browser.evaluate("$('step').getBoundingClientRect().bottom < innerHeight"))
                    .isEqualTo(true);
            assertThat(browser.evaluate("axis.run.slice.map(i => axis.run.t[i])"))
                    .asInstanceOf(list(Long.class))
                    .isSorted();

            // From an event that is not a step, the next step is the first one after it.
            browser.evaluate(
                    "select(charts[0], axis.run.order.findLast(i => axis.run.t[i] < axis.run.t[axis.run.slice[20]]"
                            + " && !axis.run.sliceAt.has(i)))");
            long before = (Long) browser.evaluate("chosen.time");
            browser.click("on");
            assertThat(text(browser, "#step")).startsWith("Step ");
            assertThat((Long) browser.evaluate("chosen.time"))
                    .isBetween(before, (Long) browser.evaluate("axis.run.t[axis.run.slice[20]]"));
        }
    }

    @Test
    void page_leads_from_the_violation_back_to_its_causes() throws Exception {
        try (Browser browser = open(new Page("a test", "Nothing breaks.", run()))) {
            assertThat(text(browser, ".broken")).contains("said to be <broken>");
            assertThat(text(browser, "#what")).contains("BROKEN Test");
            assertThat(text(browser, "#states")).contains("LEADER in term", "FOLLOWER in term");
            browser.evaluate("showLogs()");
            assertThat(text(browser, "#logs")).containsPattern("node 2 .* commit [1-9]");
            long steps = (Long) browser.evaluate("document.querySelectorAll('#steps button').length");
            assertThat(steps).isBetween(3L, 30L);

            browser.click("back");
            String before = text(browser, "#what");
            assertThat(before).doesNotContain("BROKEN");
            browser.click("on");
            assertThat(text(browser, "#what")).contains("BROKEN Test");
            browser.evaluate("document.querySelector('#causes button').click()");
            assertThat(text(browser, "#effects")).contains("BROKEN Test");

            browser.evaluate("document.getElementById('search').value = 'LEADER in term'; search(1)");
            assertThat(text(browser, "#found")).startsWith("1 of ");
            assertThat(text(browser, "#what")).contains("LEADER in term");
            double wide = view(browser);
            browser.click("in");
            assertThat(view(browser)).isLessThan(wide);
            browser.click("even");
            assertThat(browser.evaluate("charts[0].scale.even")).isEqualTo(false);
        }
    }

    @Test
    void slider_shows_the_logs_and_the_quorum_at_the_selected_time() throws Exception {
        Chronicle chronicle = new Chronicle();
        Trace trace = new Trace(chronicle);
        ReplicaTrace replicas = new ReplicaTrace(trace, new SimNetwork(new World(1, trace))::isBlocked);
        replicas.voters(List.of(List.of(1, 2)));
        trace.add(0, 1, Origin.NONE, Activity.Kind.LOG, "out", 0, 0, 0, 0, "a run with machines");
        replicas.role(0, 1, "LEADER", 2);
        replicas.log(0, 1, 2, 2, 1, List.of(2L));
        trace.tell(100_000, "crash", 2, 2, "");
        replicas.log(200_000, 1, 2, 4, 1, List.of(2L, 2L, 2L));
        trace.recordLifecycle(800_000, EventKind.START, 2, 0, new Event.Lifecycle(2, "", false));
        replicas.log(900_000, 1, 4, 4, 1, List.of(2L, 2L, 2L));
        trace.tell(1_000_000, "heal", 0, 0, "");
        try (Browser browser = open(new Page("logs", "", chronicle))) {
            browser.evaluate("showLogs()");
            assertThat(text(browser, ".replica")).contains("LEADER in term 2 commit 4 · last 4");
            assertThat(text(browser, "#quorum")).isEmpty();

            browser.click("time");
            browser.evaluate("showLogs()");
            assertThat(text(browser, "#quorum")).contains("needs 2 of 2 voters, but 1 is running");
            assertThat(browser.evaluate("[...document.querySelectorAll('.entry[title]')].map(cell => cell.title)"))
                    .isEqualTo(List.of(
                            "index 1: snapshot",
                            "index 2, term 2: committed",
                            "index 3, term 2: uncommitted",
                            "index 4, term 2: uncommitted"));
        }
    }

    private static double view(Browser browser) throws Exception {
        return ((Number) browser.evaluate("(charts[0].view[1] - charts[0].view[0]) * 1.0001")).doubleValue();
    }

    private static String text(Browser browser, String selector) throws Exception {
        return (String) browser.evaluate("document.querySelector('" + selector + "').textContent");
    }

    @Test
    void page_fits_every_width_in_light_and_dark_mode() throws Exception {
        try (Browser browser = open(new Page("a test", "", run()))) {
            for (int width : WIDTHS) {
                for (boolean isDark : new boolean[] {false, true}) {
                    browser.showOn(width, 900, isDark);
                    assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                            .as("no wider than %s", width)
                            .isEqualTo(true);
                    assertThat(browser.evaluate("getComputedStyle(document.body).backgroundColor"))
                            .isEqualTo(isDark ? "rgb(18, 22, 27)" : "rgb(255, 255, 255)");
                    assertThat((Long) browser.evaluate("document.querySelector('canvas').clientWidth"))
                            .isGreaterThan(width - 60L);
                    assertThat(browser.evaluate(OVERLAPS))
                            .as("overlapping labels")
                            .isEqualTo(0L);
                    keep(browser, width + (isDark ? "-dark" : "-light"));
                }
            }
        }
    }

    /** Saves a screenshot for manual inspection. */
    private static void keep(Browser browser, String name) throws Exception {
        Path screens = Path.of("target", "screens");
        Files.createDirectories(screens);
        browser.screenshot(screens.resolve("failure-" + name + ".png"));
    }

    @Test
    @Tag("sampled")
    void page_draws_a_hundred_thousand_events() throws Exception {
        Chronicle chronicle = new Chronicle();
        Trace trace = new Trace(chronicle);
        for (int i = 0; i < 50_000; i++) {
            trace.tell(i * 1_000L, "send", 1 + i % 5, 1 + (i + 1) % 5, "message " + i % 100);
            trace.tell(i * 1_000L + 700, "arrive", 1 + i % 5, 1 + (i + 1) % 5, "message " + i % 100);
        }
        trace.tellViolation(50_000_000, 1, "Test", "at last");
        try (Browser browser = open(new Page("many", "", chronicle))) {
            assertThat(browser.evaluate("charts[0].run.n")).isEqualTo(100_001L);
            Number millis =
                    (Number) browser.evaluate("(() => { const begun = performance.now(); charts[0].draw(); return"
                            + " Math.ceil(performance.now() - begun) + 0.5; })()");
            // The nightly tests check the real time. In .ci/run, other jobs can delay the browser by any amount.
            if (Boolean.getBoolean("tests.full")) {
                assertThat(millis.doubleValue()).as("milliseconds to draw it").isLessThan(2_000);
            }
            assertThat(text(browser, ".run .at")).matches("\\d{2,3} of [\\d,]{6} messages are drawn.*");
        }
    }

    @Test
    void page_compares_two_runs_and_marks_their_first_difference() throws IOException {
        Chronicle one = new Chronicle();
        Chronicle other = new Chronicle();
        for (Chronicle chronicle : List.of(one, other)) {
            Trace trace = new Trace(chronicle);
            trace.recordLifecycle(1, EventKind.START, 1, 0, new Event.Lifecycle(1, "", false));
            trace.tell(2, "role", 1, 1, chronicle == one ? "LEADER in term 1" : "FOLLOWER in term 1");
        }
        Page page = new Page("two", "", one);
        page.beside("with", "without", other);
        assertThat(page.html()).contains("\"titles\":[\"with\",\"without\"]", "\"difference\":1");
    }

    /** Returns a run in which a server writes at 12 ms. If it crashes, it loses that write at once and is down for seven seconds. */
    private static Chronicle programRun(boolean crashes) {
        Chronicle chronicle = new Chronicle();
        Trace trace = new Trace(chronicle);
        Origin origin = new Origin("main", List.of(new StackTraceElement("Ledger", "add", "Ledger.java", 2)), false);
        trace.name(1, "server");
        trace.recordLifecycle(0, EventKind.START, 1, 0, new Event.Lifecycle(1, "", false));
        trace.add(11_900_000, 1, origin, Activity.Kind.WRITE, "debits", 0, 1, 0, 1, "a");
        if (crashes) {
            trace.recordValue(12_000_000, "nemesis", "power-loss down=7000000000", new Fault.PowerLoss(7_000_000_000L));
            trace.tell(12_000_000, "crash", 1, 1, "");
            trace.add(12_000_000, 1, Origin.NONE, Activity.Kind.LOST_DATA, "debits", 0, 1, 0, 1, "a");
            trace.add(12_400_000, 1, Origin.NONE, Activity.Kind.LOST_BUFFER, "credits", 0, 2, 0, 1, "a");
            trace.recordLifecycle(7_012_000_000L, EventKind.START, 1, 0, new Event.Lifecycle(2, "", false));
            trace.tellViolation(8_000_000_000L, 0, "Test", "lost");
        } else {
            trace.add(12_100_000, 1, origin, Activity.Kind.WRITE, "credits", 0, 2, 0, 1, "a");
        }
        return chronicle;
    }

    private static Page programPage() {
        Page page = new Page("Failed at Ledger.java:2", "", programRun(true));
        return page;
    }

    @Test
    void events_at_the_start_of_an_outage_are_drawn_at_its_start() throws Exception {
        try (Browser browser = open(programPage())) {
            Object percent = browser.evaluate("""
                    (() => {
                      const chart = charts[0], run = chart.run;
                      const [from, to] = chart.span(run.lanes[0].states.find(state => state.style === 'down'));
                      return run.slice.filter(i => run.kind(i) === 'lost').map(i => Math.round(100 * (chart.x(chart.place(i)) - from) / (to - from)));
                    })()""");
            assertThat(percent)
                    .asInstanceOf(list(Long.class))
                    .satisfiesExactly(
                            atOnce -> assertThat(atOnce).isZero(),
                            soon -> assertThat(soon).isBetween(1L, 6L));
        }
    }

    @Test
    void page_shows_commands_and_source_text_and_opens_the_second_run_on_request() throws Exception {
        Page page = programPage();
        page.withReplay("mvn test '-Dtest=<T>'");
        page.withDebugCommands(activity -> "stop at " + activity.number(), "stop at the failure");
        List<String> lines = List.of("class Ledger {", "  List<b> debits;", "}");
        page.withSources((className, file) -> Optional.of(new SourceFile(file, lines)), List.of());
        page.beside("failing", "passing", programRun(false));
        try (Browser browser = open(page)) {
            assertThat(text(browser, "#replay code")).isEqualTo("mvn test '-Dtest=<T>'");
            assertThat(text(browser, "#excerpts .named")).isEqualTo("2  List<b> debits;");
            browser.evaluate("document.querySelector('#steps button').click()");
            assertThat(text(browser, "#debug code")).isEqualTo("stop at 1");
            assertThat(text(browser, "#code")).contains("class Ledger {");

            assertThat(browser.evaluate("charts.length")).isEqualTo(1L);
            browser.evaluate("$('compared').open = true; compare()");
            assertThat(text(browser, ".differences")).containsSubsequence("lost unsynced data", "write credits");
            browser.showOn(390, 900, false);
            assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo(true);
        }
    }
}
