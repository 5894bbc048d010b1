package dev.ariadne.scenarios.live;

import static dev.ariadne.scenarios.live.DemoPage.awaitResponse;
import static dev.ariadne.scenarios.live.DemoPage.click;
import static dev.ariadne.scenarios.live.DemoPage.eventually;
import static dev.ariadne.scenarios.live.DemoPage.send;
import static dev.ariadne.scenarios.live.DemoPage.shown;
import static dev.ariadne.scenarios.live.DemoPage.state;
import static dev.ariadne.scenarios.live.DemoPage.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.nemesis.PlanText;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses the demo's page in a browser. The tests share one demo, and each begins with three healthy nodes and no load. */
@Tag("live")
@Tag("rotated")
@Timeout(600)
class DemoControlsTest {
    private static final String HEALTHY =
            "typeof now !== 'undefined' && now?.nodes.length === 3 && now.cuts.length === 0"
                    + " && now.pendingChanges.length === 0 && now.nodes.some(node => node.role === 'leader')"
                    + " && now.nodes.every(node => node.state === 'up' && node.applied === now.nodes[0].applied)";

    private static Demo demo;
    private static DemoServer server;
    private static Browser browser;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        NeedsBrowser.check();
        assumeThat(FaultProxy.isPossible()).as("loopback addresses for a proxy").isTrue();
        demo = new Demo(new LiveCluster(directory.resolve("nodes"), 3));
        demo.start();
        demo.act("load off");
        server = new DemoServer(demo, 0);
        browser = new Browser(Browser.executable().orElseThrow(), directory.resolve("browser"), server.url());
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {browser, server, demo}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @BeforeEach
    void awaitHealthyCluster() throws Exception {
        browser.showOn(1280, 800, false);
        eventually(browser, HEALTHY + " && now.seconds > " + demo.seconds());
    }

    @AfterEach
    void endFaults() throws Exception {
        for (String command : List.of("stale off", "load off", "heal", "restart all")) {
            demo.act(command);
        }
        for (int id : demo.availability().paused()) {
            demo.act("resume " + id);
        }
        if (demo.cluster().members().size() < 3) {
            demo.act("add");
        }
        assertThat(demo.isLinearizable()).isTrue();
    }

    @Test
    void enter_reads_the_key_unless_it_is_pressed_in_the_value_field() throws Exception {
        browser.evaluate("$('key').value = 'a'; $('value').value = 'one'");
        send(browser, "put", 1, "HTTP 204");
        browser.evaluate("$('key').value = 'b'; $('value').value = 'two'; $('value').focus()");
        browser.pressEnter();
        assertThat(awaitResponse(browser)).startsWith("PUT ").contains("/b, 3 bytes: \"two\"");

        browser.evaluate("$('key').value = 'a'; $('key').focus()");
        browser.pressEnter();
        assertThat(awaitResponse(browser)).startsWith("GET ");
        send(browser, "get", 1, "3 bytes\none");
    }

    @Test
    void form_keeps_every_byte_and_responds_inside_a_small_window() throws Exception {
        browser.showOn(390, 700, false);
        String value = "  a  b&c=d+é%20 " + "x".repeat(2_100) + " ";
        browser.evaluate("$('key').value = ' my  key+/? '; $('value').value = '" + value + "'");
        send(browser, "put", 1, "HTTP 204");
        assertThat(download("http://" + demo.cluster().servers().get(NodeId.of(2)) + "/v1/kv/%20my%20%20key+%2F%3F%20"))
                .isEqualTo(value);
        send(browser, "get", 3, "bytes\n" + value);
        eventually(browser, shown("response", "HTTP 200"));
    }

    @Test
    void new_node_does_not_inherit_the_cut_of_a_removed_node() throws Exception {
        int node = follower();
        click(browser, "cut-" + node);
        eventually(browser, "now.cuts.length === 4");
        click(browser, "remove-" + node);
        eventually(browser, "now.nodes.length === 2 && now.pendingChanges.length === 0");
        click(browser, "add");
        eventually(browser, "now.nodes.length === 3");
        assertThat(browser.evaluate("now.cuts.length")).isEqualTo(0L);
        eventually(browser, "now.pendingChanges.length === 0 && " + state(node, "up"));
        assertThat(demo.availability().voters()).containsExactly(1, 2, 3);
    }

    @Test
    void bars_of_a_paused_follower_shrink_under_load() throws Exception {
        int node = follower();
        click(browser, "pause-" + node);
        eventually(browser, state(node, "paused"));
        demo.act("load on");
        String widths =
                "[...document.querySelectorAll('tr[data-state=%s] .bar i')].map(bar => parseFloat(bar.style.width))";
        eventually(
                browser,
                "Math.max(..." + widths.formatted("paused") + ") + 5 < Math.min(..." + widths.formatted("up") + ")");
    }

    @Test
    void downloaded_histories_contain_the_stale_read_while_the_page_shows_it() throws Exception {
        int node = follower();
        click(browser, "stale-switch");
        click(browser, "cut-" + node);
        eventually(browser, text("#contradiction", "get from node " + node));
        demo.act("load off");

        History whole = history("history");
        assertThat(verdict(whole)).isEqualTo(Answer.NOT_LINEARIZABLE);
        assertThat(whole.operations()).anyMatch(operation -> LiveHistory.mayUse(String.valueOf(operation.key())));
        assertThat(verdict(history("stale-history"))).isEqualTo(Answer.NOT_LINEARIZABLE);
        assertThat((String) browser.evaluate("document.body.innerText"))
                .contains(
                        "./ariadne check history.edn --model key-value",
                        "./ariadne check stale-read.edn --model key-value",
                        "./ariadne replay --plan faults.plan");

        click(browser, "stale-switch");
        eventually(browser, "$('violation').hidden");
        assertThat(verdict(history("history"))).isEqualTo(Answer.LINEARIZABLE);
    }

    @Test
    void actions_that_lack_a_majority_name_the_missing_nodes() throws Exception {
        click(browser, "pause-2");
        eventually(browser, state(2, "paused"));
        click(browser, "remove-3");
        eventually(
                browser,
                shown(
                        "said",
                        "node 3 cannot be removed: the remaining cluster needs 2 of 2 voters, but node 2 is paused; resume node 2 first"));

        click(browser, "cut-1");
        String cause = "a commit needs 2 of 3 voters, but node 2 is paused and node 1 is cut off";
        eventually(browser, shown("quorum", cause));
        click(browser, "add");
        eventually(browser, shown("said", "no node can be added: " + cause));
        click(browser, "tour");
        eventually(browser, shown("said", "resume node 2 and heal the network first"));
        browser.evaluate("$('key').value = 'a'; $('through').value = 3");
        click(browser, "get");
        eventually(browser, text("#response", "blocked: " + cause));

        demo.act("cut 2");
        assertThat(PlanText.write(demo.plan())).contains("sides=1|2|3");
        assertThat(demo.cluster().members()).containsExactly(1, 2, 3);
    }

    @Test
    void addition_names_a_fault_that_begins_during_it_and_completes_afterwards() throws Exception {
        int node = follower();
        demo.act("remove " + node);
        eventually(browser, "now.nodes.length === 2 && now.pendingChanges.length === 0");
        // A remaining node stops without a fault that the demo knows, so that the addition begins but cannot end.
        int other = demo.cluster().members().get(0);
        LiveCluster.signal("-STOP", demo.cluster().pid(other));
        click(browser, "add");
        eventually(browser, state(node, "starting"));
        demo.act("pause " + other);
        eventually(browser, shown("pending", "but node " + other + " is paused; resume node " + other));
        demo.act("resume " + other);
        eventually(browser, HEALTHY);
    }

    @Test
    void button_keeps_the_keyboard_focus() throws Exception {
        int node = follower();
        browser.evaluate("$('pause-" + node + "').focus()");
        for (String expected : List.of("paused", "up")) {
            browser.pressEnter();
            eventually(browser, state(node, expected) + " && !document.querySelector('[aria-busy]')");
        }
        browser.evaluate("$('cut-" + node + "').focus()");
        browser.pressEnter();
        eventually(browser, "now.cuts.length > 0 && now.seconds > " + (demo.seconds() + 1));
        assertThat(browser.evaluate("document.activeElement.id")).isEqualTo("cut-" + node);
    }

    @Test
    void buttons_work_with_seven_open_pages() throws Exception {
        browser.evaluate("void (window.tabs = Array.from({length: 6}, () => open(location.href)))");
        try {
            // A tab in the background receives samples, but does not render them.
            eventually(browser, "tabs.every(tab => tab.eval('typeof past === \"object\" && past.length > 0'))");
            browser.evaluate("$('load').click()");
            eventually(browser, text("#said", "load on") + " && !$('said').textContent.endsWith('…')");
        } finally {
            browser.evaluate("tabs.forEach(tab => tab.close())");
        }
    }

    @ParameterizedTest
    @CsvSource({"390, 844", "700, 800", "730, 800", "960, 650", "1100, 650", "1120, 800", "1280, 800", "1366, 650"})
    void nodes_fit_the_first_screen_and_no_message_hides_them(int width, int height) throws Exception {
        browser.showOn(width, height, false);
        browser.evaluate(
                "scrollTo(0, 0); say('A message that is long enough to need several lines on a phone. '.repeat(2), true); placeBars()");
        assertThat(browser.evaluate("""
                (() => {
                  const nodes = $('nodes').getBoundingClientRect(), bars = $('bars').getBoundingClientRect(), page = document.documentElement;
                  return [page.scrollWidth > page.clientWidth && 'the page overflows', $('table').scrollWidth > $('table').clientWidth && 'the table overflows',
                    nodes.bottom > innerHeight && 'below the fold', bars.top < nodes.bottom && nodes.top < bars.bottom && 'hidden'].filter(Boolean);
                })()""")).isEqualTo(List.of());
    }

    @Test
    void chart_labels_account_for_every_event_without_overlapping() throws Exception {
        for (int i = 0; i < 12; i++) {
            demo.act("heal");
        }
        eventually(browser, "now.seconds > " + demo.seconds());
        assertThat(browser.evaluate("""
                (() => {
                  const labels = [...document.querySelectorAll('#rate .mark')], boxes = labels.map(label => label.querySelector('text').getBBox());
                  const named = labels.reduce((sum, label) => sum + Number(/^(\\d+) events$/.exec(label.querySelector('text').textContent)?.[1] ?? 1), 0);
                  const overlap = boxes.some((a, i) => boxes.slice(0, i).some(b => a.y === b.y && a.x < b.x + b.width && b.x < a.x + a.width));
                  return named >= 12 && named === document.querySelectorAll('#rate line[stroke-dasharray]').length && !overlap;
                })()""")).isEqualTo(true);
    }

    @Test
    void page_on_another_port_can_neither_read_nor_act() throws Exception {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, 0);
            exchange.close();
        });
        other.start();
        try {
            browser.navigate("http://127.0.0.1:" + other.getAddress().getPort() + "/");
            browser.evaluate("fetch('" + server.url() + "act', {method: 'POST', mode: 'no-cors', body: 'kill 1'})"
                    + ".catch(() => {}).then(() => location = '" + server.url() + "history.edn')");
            eventually(browser, "location.pathname === '/history.edn' && document.readyState === 'complete'");
            assertThat((String) browser.evaluate("document.body.innerText"))
                    .startsWith("requests from other pages are rejected");
            assertThat(demo.cluster().isAlive(1)).isTrue();
        } finally {
            other.stop(0);
            browser.navigate(server.url());
        }
    }

    private static int follower() throws Exception {
        return ((Number) browser.evaluate("now.nodes.find(node => node.role !== 'leader').id")).intValue();
    }

    /** Fetches a link's target from inside the page, so that the request has the browser's headers. */
    private static History history(String link) throws Exception {
        browser.evaluate(
                "window.file = ''; void fetch($('" + link + "').href).then(r => r.text()).then(text => file = text)");
        eventually(browser, "file !== ''");
        return JepsenReader.parse(link, (String) browser.evaluate("file"), true);
    }

    private static Answer verdict(History history) {
        return LinearizabilityChecker.check(Models.keyValue(), history, Limits.steps(50_000_000))
                .answer();
    }

    private static String download(String url) throws Exception {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString())
                .body();
    }
}
