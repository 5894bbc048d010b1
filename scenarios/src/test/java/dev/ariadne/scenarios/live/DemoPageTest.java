package dev.ariadne.scenarios.live;

import static dev.ariadne.scenarios.live.DemoPage.click;
import static dev.ariadne.scenarios.live.DemoPage.eventually;
import static dev.ariadne.scenarios.live.DemoPage.send;
import static dev.ariadne.scenarios.live.DemoPage.shown;
import static dev.ariadne.scenarios.live.DemoPage.state;
import static dev.ariadne.scenarios.live.DemoPage.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the demo's web page by clicking its buttons in a browser. */
@Tag("live")
@Timeout(600)
class DemoPageTest {
    @TempDir
    Path directory;

    private Demo demo;
    private DemoServer server;

    @BeforeEach
    void start() throws Exception {
        assumeThat(FaultProxy.isPossible()).as("loopback addresses for a proxy").isTrue();
        demo = new Demo(new LiveCluster(directory.resolve("nodes"), 3));
        demo.start();
        server = new DemoServer(demo, 0);
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
            demo.close();
        }
    }

    @Test
    @Tag("nightly")
    void buttons_control_the_cluster() throws Exception {
        NeedsBrowser.check();
        try (Browser browser =
                new Browser(Browser.executable().orElseThrow(), directory.resolve("browser"), server.url())) {
            eventually(browser, "document.querySelectorAll('tr[data-state=up]').length === 3");
            eventually(browser, "document.querySelector('tr[data-role=leader]') !== null");
            int leader = Integer.parseInt(
                    (String) browser.evaluate("document.querySelector('tr[data-role=leader]').dataset.node"));
            int follower = leader % 3 + 1;

            click(browser, "kill-" + leader);
            eventually(browser, state(leader, "down"));
            eventually(browser, "document.querySelector('tr[data-role=leader]') !== null");
            eventually(browser, text("#events", "was elected in term"));
            click(browser, "load");
            eventually(browser, text("#load", "Resume the load"));
            click(browser, "kill-" + leader); // the button is now labelled Restart
            eventually(browser, state(leader, "up"));

            click(browser, "pause-" + follower);
            eventually(browser, state(follower, "paused"));
            send(browser, "put", leader, "HTTP 204");
            eventually(browser, "document.querySelectorAll('.marked.committed').length === 2");
            click(browser, "kill-" + leader);
            eventually(browser, text("#quorum", "but node " + leader + " is down and node " + follower + " is paused"));
            send(browser, "get", leader, "connection refused");
            click(browser, "restart-all"); // only one node is down
            eventually(browser, state(leader, "up"));
            click(browser, "pause-" + follower);
            eventually(browser, state(follower, "up"));
            eventually(browser, "document.getElementById('quorum').textContent === ''");
            send(browser, "get", follower, "blue");
            eventually(browser, "document.querySelectorAll('.marked.committed').length === 3");
            click(browser, "load");

            click(browser, "cut-" + follower);
            eventually(browser, text("tr[data-node=\"" + follower + "\"] .role", "cut off"));
            click(browser, "heal");
            eventually(browser, "$('heal').ariaDisabled === 'true'");

            click(browser, "add");
            eventually(browser, state(4, "up"));
            eventually(browser, text("#events", "node 4 was added and is a voter"));
            click(browser, "remove-" + leader);
            eventually(browser, "document.querySelector('tr[data-node=\"" + leader + "\"]') === null");

            click(browser, "kill-" + follower);
            eventually(browser, state(follower, "down"));
            click(browser, "kill-all");
            eventually(browser, "document.querySelectorAll('tr[data-state=down]').length === 3");
            click(browser, "restart-all");
            eventually(browser, "document.querySelectorAll('tr[data-state=up]').length === 3");

            click(browser, "tour");
            eventually(browser, text("#caption", "Clients write and read all the time"));
            eventually(browser, "$('tour').ariaDisabled === 'true'");

            eventually(browser, text("#words", "linearizable so far"));
            browser.showOn(390, 844, false);
            eventually(browser, "document.documentElement.scrollWidth <= 390");
            eventually(browser, "document.querySelector('td.term').offsetWidth > 0");
            eventually(
                    browser,
                    "$('caption').getBoundingClientRect().bottom <= $('rate-now').getBoundingClientRect().top");
            long shown = number(browser);
            eventually(browser, "Number(document.getElementById('count').textContent.replaceAll(',', '')) > " + shown);
        }
        assertThat(demo.isLinearizable()).isTrue();
        assertThat(demo.plan().faults()).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    @Tag("nightly")
    void switch_shows_the_contradicting_operations_for_each_node_that_is_cut_off() throws Exception {
        NeedsBrowser.check();
        try (Browser browser =
                new Browser(Browser.executable().orElseThrow(), directory.resolve("browser"), server.url())) {
            browser.showOn(390, 844, false);
            eventually(browser, "document.querySelectorAll('tr[data-state=up]').length === 3");
            click(browser, "stale-switch");
            for (int node = 1; node <= 3; node++) {
                click(browser, "cut-" + node);
                eventually(browser, text("#contradiction", "get from node " + node + " returned"));
                click(browser, "heal");
                eventually(browser, "now.cuts.length === 0");
            }
            eventually(browser, "$('contradiction').offsetHeight > 0 && document.documentElement.scrollWidth <= 390");
            click(browser, "stale-switch");
            eventually(browser, "$('violation').hidden && $('words').textContent === 'linearizable so far'");
        }
    }

    @Test
    @Tag("rotated")
    void open_page_follows_a_restart_whose_plan_starts_with_the_stored_members() throws Exception {
        NeedsBrowser.check();
        BlockingQueue<DemoSample> samples = new LinkedBlockingQueue<>();
        demo.watch(samples::add);
        demo.act("load off");
        demo.act("add");
        demo.act("remove 2");
        await(samples, sample -> sample.news(0).toString().contains("node 2 was removed"));
        try (Browser browser =
                new Browser(Browser.executable().orElseThrow(), directory.resolve("browser"), server.url())) {
            eventually(browser, "document.getElementById('events')?.textContent.includes('node 2 was removed')");
            demo.act("kill 1");
            eventually(browser, state(1, "down"));
            click(browser, "tour");
            eventually(browser, shown("said", "node 1 is down"));
            int port = URI.create(server.url()).getPort();
            stop();
            eventually(browser, shown("lost", "The demo has stopped"));

            demo = new Demo(new LiveCluster(directory.resolve("nodes"), 3));
            demo.start();
            demo.act("load off");
            demo.act("kill 4");
            server = new DemoServer(demo, port);
            eventually(browser, state(4, "down") + " && " + state(1, "up") + " && $('lost').textContent === ''");
            assertThat((String) browser.evaluate("$('events').textContent")).doesNotContain("was removed");
        }
        assertThat(demo.plan().operations())
                .extracting(Plan.TimedOperation::operation)
                .containsSubsequence("operator change auto v4", "operator change auto r2");
        assertThat(Run.of(demo.plan(), new Trace()).violation()).isNull();
    }

    @Test
    void stale_read_from_a_partitioned_leader_is_reported_but_does_not_fail_the_demo() throws Exception {
        BlockingQueue<DemoSample> samples = new LinkedBlockingQueue<>();
        demo.watch(samples::add);
        int leader = leaders(await(samples, sample -> !leaders(sample).isEmpty()))
                .get(0)
                .id();
        demo.act("stale on");
        demo.act("cut " + leader);
        DemoSample violated = await(samples, sample -> sample.news(0).toString().contains("get from node " + leader));
        assertThat(violated.line()).contains("expected violation under stale reads; otherwise linearizable so far");
        assertThat(request("GET", "stale-report", "").body())
                .containsIgnoringCase("not linearizable")
                .contains("<h1>Stale read</h1>");

        demo.act("stale off");
        DemoSample later = await(samples, sample -> !sample.hasStaleReads() && sample.judged() > violated.judged());
        assertThat(later.verdict()).startsWith("linearizable so far");
        assertThat(demo.isLinearizable()).isTrue();

        for (DemoSample sample : demo.past()) {
            for (NodeStatus status : leaders(sample)) {
                assertThat(statuses(sample))
                        .as("no status is newer than the leader's")
                        .allMatch(other -> other.isLeader() || other.at() < status.at());
            }
        }
    }

    private static DemoSample await(BlockingQueue<DemoSample> samples, Predicate<DemoSample> condition)
            throws InterruptedException {
        DemoSample sample = samples.take();
        while (!condition.test(sample)) {
            sample = samples.take();
        }
        return sample;
    }

    private static Stream<NodeStatus> statuses(DemoSample sample) {
        return sample.nodes().stream().map(DemoSample.Node::status).filter(Objects::nonNull);
    }

    private static List<NodeStatus> leaders(DemoSample sample) {
        return statuses(sample).filter(NodeStatus::isLeader).toList();
    }

    private static long number(Browser browser) throws Exception {
        return Long.parseLong(
                ((String) browser.evaluate("document.getElementById('count').textContent")).replace(",", ""));
    }

    @Test
    @Tag("rotated")
    void tour_waits_for_a_restarted_node_before_its_next_fault() throws Exception {
        BlockingQueue<DemoSample> samples = new LinkedBlockingQueue<>();
        demo.watch(samples::add);
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        Tour tour = new Tour(demo, caption -> {
            if (caption.contains("restarts")) {
                int node = Integer.parseInt(caption.replaceAll("\\D", ""));
                signal("-STOP", node); // resembles a slow start, because the demo knows of no fault
                slow.complete(node);
            }
        });
        var isComplete = CompletableFuture.supplyAsync(tour::run, body -> new Thread(body).start());
        String waiting = "Waiting for node " + slow.get() + " to catch up…";
        assertThat(await(
                                samples,
                                sample -> sample.caption().equals(waiting)
                                        || !sample.cuts().isEmpty())
                        .cuts())
                .isEmpty();
        signal("-CONT", slow.get());
        assertThat(isComplete.get()).isTrue();
    }

    private void signal(String signal, int node) throws InterruptedException {
        try {
            LiveCluster.signal(signal, demo.cluster().pid(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Tag("nightly")
    void tour_is_incomplete_if_the_cluster_stays_down() throws Exception {
        demo.act("tour");
        demo.act("kill all");
        demo.awaitTour();
        assertThat(demo.isTourComplete()).isFalse();
    }

    @Test
    @Tag("rotated")
    void page_is_self_contained_and_rejects_cross_origin_commands() throws Exception {
        HttpResponse<String> page = request("GET", "", "");
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body())
                .doesNotContain("https://")
                .doesNotContain("//cdn")
                .doesNotContain("src=");
        assertThat(request("POST", "act", "pause 99").body()).contains("node 99 is not a member");
        assertThat(request("POST", "act", "put 1 k0.0 x").body()).contains("reserved for the background load");
        for (int mib : List.of(2, 5)) {
            assertThat(request("POST", "put", "node=1&key=k&value=" + "x".repeat(mib << 20))
                            .body())
                    .contains("a value at most 1 MiB");
        }
        assertThat(demo.act("put 1 typed  a  b ")).contains("HTTP 204");
        assertThat(demo.act("get 1 typed")).endsWith(", 6 bytes\n a  b ");
        assertThat(request("POST", "act", "put 1 stale-reads.1 x").body()).contains("reserved");
        assertThat(request("POST", "act", "stale yes").body()).contains("must be 'on' or 'off', not 'yes'");
        assertThat(request("GET", "stale-report", "").statusCode()).isEqualTo(404);
        assertThat(request("POST", "act", "explode").body()).contains("'explode' is not a command");
        assertThat(request("POST", "act", "kill 1", "Origin", "http://example.org")
                        .statusCode())
                .isEqualTo(403);
        assertThat(demo.cluster().isAlive(1)).isTrue();
        for (String site : List.of("cross-site", "same-site")) {
            assertThat(request("GET", "samples", "", "Sec-Fetch-Site", site).statusCode())
                    .isEqualTo(403);
        }
        assertThat(request("GET", "samples?after=x", "").body()).contains("must be a number");
        assertThat(request("GET", "faults.plan", "").body()).startsWith("ariadne-plan 1");
    }

    private HttpResponse<String> request(String method, String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.url() + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    }
}
