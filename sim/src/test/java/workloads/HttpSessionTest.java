package workloads;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.HttpScript.Cookies;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** A script handles cookies, redirects and logins. */
@Tag("live")
@Tag("rotated")
class HttpSessionTest {
    private static final Runs RUNS = new Runs(HttpSessionTest.class);

    private static HttpScript script() {
        return HttpScript.to("http://one");
    }

    private static Machine start(Sim sim, HttpScript... scripts) {
        sim.server("two", Portal.class, "two").readyOnPort(80);
        for (int i = 0; i < scripts.length; i++) {
            sim.workload("user" + i, scripts[i])
                    .threads(2)
                    .every(ofSeconds(4))
                    .recoveringWithin(ofSeconds(30))
                    .retrying();
        }
        return sim.server("one", Portal.class, "one").readyOnPort(80);
    }

    private static void assertAllSucceed(Sim sim, HttpScript... scripts) {
        start(sim, scripts);
        sim.run();
        assertThat(Simulator.of(sim).operationCounts().all())
                .containsKey("completed operations")
                .doesNotContainKey("failed operations");
    }

    static void automaticCookies(Sim sim) {
        assertAllSucceed(
                sim,
                script().post("/set", "a=1; Path=/ui; Domain=example.org; Secure")
                        .get("/echo")
                        .expect("cookie[a=1]"),
                script().post("/set", "a=1; Path=/ui")
                        .post("/api", "{}")
                        .get("/ui")
                        .expect("cookie[a=1]"),
                script().post("/set", "a=1; Path=/").post("/api", "{}"));
    }

    @Test
    void run_without_faults_chooses_the_cookies_and_the_plan_keeps_them() {
        Sim run = RUNS.seed("automaticCookies", 1);
        assertThat(Runs.describe(run)).isEqualTo("passed");
        assertThat(RUNS.plan("automaticCookies", Simulator.of(run).plan())
                        .world()
                        .trace()
                        .hash())
                .isEqualTo(run.world().trace().hash());
    }

    @SimTest(seeds = 1, strict = true)
    void script_sends_the_headers_that_the_jdk_restricts(Sim sim) {
        assertAllSucceed(
                sim,
                script().post("/header?Expect", "body")
                        .withHeader("Expect", "100-continue")
                        .expect("[100-continue]body")
                        .get("/header?Connection")
                        .withHeader("Connection", "close")
                        .expect("[close]")
                        .get("/header?Upgrade")
                        .withHeader("Upgrade", "other")
                        .expect("[other]")
                        .post("/status/303?/header?Content-Type", "body")
                        .withHeader("Content-Length", "4")
                        .expect("one null"));
    }

    @SimTest(seeds = 1, strict = true)
    void host_header_stays_with_its_server_after_a_redirect(Sim sim) {
        assertAllSucceed(
                sim,
                script().header("Host", "tenant.example")
                        .followingRedirects(true)
                        .get("/header?Host")
                        .expect("one [tenant.example]")
                        .get("/status/302?http://tenant.example/header?Host")
                        .expect("one [tenant.example]")
                        .get("/status/302?http://two/header?Host")
                        .expect("two [two]"));
    }

    @SimTest(seeds = 1)
    void client_of_the_test_keeps_the_restrictions_of_the_jdk(Sim sim) {
        sim.server("one", Portal.class, "one").readyOnPort(80);
        sim.client("app", () -> {
            script().header("Host", "tenant.example")
                    .get("/header?Host")
                    .expect("tenant")
                    .open()
                    .run("app-1");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> HttpRequest.newBuilder().header("Host", "other"));
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void scoped_cookies_keep_their_values_and_merge_with_a_header(Sim sim) {
        assertAllSucceed(
                sim,
                HttpScript.to("http://one", "http://two")
                        .cookies(Cookies.SCOPED)
                        .post("/set", "a=\"1\"; Path=/ui; Max-Age=60")
                        .get("/ui/x")
                        .withHeader("Cookie", "b=2")
                        .expect("cookie[b=2; a=\"1\"]")
                        .get("/uix")
                        .expect("cookie[]")
                        .post("/set", "a=; Path=/ui; Max-Age=0")
                        .get("/ui")
                        .expect("cookie[]"));
    }

    @SimTest(seeds = 1)
    void cookie_expires_by_the_simulated_clock(Sim sim) {
        assertAllSucceed(
                sim,
                script().cookies(Cookies.SCOPED)
                        .post("/set", "a=1,2; Max-Age=2")
                        .get("/echo")
                        .expect("cookie[a=1,2]")
                        .get("/echo")
                        .expect("cookie[]")
                        .eventually());
    }

    @SimTest(seeds = 1)
    void cookie_header_adds_to_the_session_unless_it_is_empty(Sim sim) {
        assertAllSucceed(
                sim,
                script().post("/set", "a=1")
                        .get("/echo")
                        .withHeader("Cookie", "b=2")
                        .expect("cookie[b=2; a=1]")
                        .get("/echo")
                        .withHeader("Cookie", "")
                        .expect("cookie[]")
                        .afterRecovery()
                        .get("/echo")
                        .withHeader("Cookie", "a=2")
                        .expect("cookie[a=2]"),
                script().header("Cookie", "b=2")
                        .post("/set", "a=1")
                        .get("/echo")
                        .expect("cookie[b=2; a=1]"),
                script().cookies(Cookies.NONE)
                        .post("/set", "a=1")
                        .get("/echo")
                        .withHeader("Cookie", "b=2")
                        .expect("cookie[b=2]"));
    }

    static void cookieHeaderThatExpectsARejection(Sim sim) {
        assertAllSucceed(
                sim,
                script().post("/login", "me")
                        .post("/orders", "{}")
                        .expect("/thanks")
                        .get("/me")
                        .withHeader("Cookie", "x=0")
                        .expectStatus(401));
    }

    @Test
    void expected_status_does_not_change_the_meaning_of_a_cookie_header() {
        assertThat(RUNS.failure("cookieHeaderThatExpectsARejection")).contains("GET /me returned 200");
    }

    @SimTest(seeds = 1)
    void expired_login_is_repeated_but_other_shared_requests_are_not(Sim sim) {
        assertAllSucceed(
                sim,
                script().header("Authorization", "{token}")
                        .post("/tenants", "{}")
                        .saveBody("tenant")
                        .post("/token", "{tenant}")
                        .asLogin()
                        .saveBody("token")
                        .post("/bearer", "{}")
                        .once()
                        .patch("/bearer", "{tenant}")
                        .expectStatus(200)
                        .expect("tenant1")
                        .afterRecovery()
                        .get("/bearer"),
                script().post("/login", "me").asLogin().post("/orders", "{}").expect("/thanks"));
    }

    static void failedSetup(Sim sim) {
        assertAllSucceed(sim, script().post("/bearer", "{}").once().get("/echo"));
    }

    @Test
    void failed_shared_request_fails_the_run() {
        assertThat(RUNS.failure("failedSetup")).contains("POST /bearer returned 401", "The load cannot start");
    }

    static void unlistedLeader(Sim sim) {
        start(sim, script().header("Authorization", "t").put("/leader", "x").expectStatus(200));
        sim.run();
    }

    @Test
    void failure_names_the_unlisted_origin_that_needs_credentials() {
        assertThat(RUNS.failure("unlistedLeader"))
                .contains("redirected to http://two/leader", "list that origin in HttpScript.to", "returned 401");
    }

    @SimTest(seeds = 1)
    void listed_leader_gets_the_credentials(Sim sim) {
        assertAllSucceed(
                sim,
                HttpScript.to("http://one", "http://two")
                        .header("Authorization", "t")
                        .put("/leader", "x")
                        .expectStatus(200),
                HttpScript.to("http://one", "http://two")
                        .post("/set", "a=1")
                        .get("/leader")
                        .expect("a=1"));
    }

    @SimTest(seeds = 1)
    void saved_url_of_an_unlisted_origin_gets_no_credentials(Sim sim) {
        assertAllSucceed(
                sim,
                script().header("Authorization", "t")
                        .post("/set", "a=1")
                        .post("/status/201?http://two/echo", "")
                        .saveHeader("job", "Location")
                        .get("{job}")
                        .expect("two GET /echo body[] cookie[] token[]"));
    }

    @SimTest(seeds = 1)
    void uuid_and_word_are_placeholders_unless_they_contain_spaces(Sim sim) {
        assertAllSucceed(
                sim,
                script().post("/mirror", "[\"{uuid}\", \"{word}@a.org\"]").expectCount("{", 0),
                script().header("Key", "{uuid}").get("/header?Key").expectCount("{", 0),
                script().post("/mirror", "{\"query\": \"{ user { uuid } }\"}").expect("{ user { uuid } }"));
    }

    @SimTest(seeds = 1, strict = true)
    void illegal_characters_of_a_url_are_encoded(Sim sim) {
        assertAllSucceed(
                sim,
                script().get("/find/a b|ä?q=a b%20c&r[]=\"{ uuid }\" 5% 日本#top of page")
                        .expect("found[q=a b c&r[]=\"{ uuid }\" 5% 日本]")
                        .post("/mirror", "20 & #")
                        .saveBody("text")
                        .get("/find/a b|ä?q=%{text}%")
                        .expect("found[q=%20 & #%]"),
                HttpScript.to("http://one/find/a b|ä?q=").get("/x y").expect("found[q=/x y]"));
    }

    static void savedValueIsNotAUrl(Sim sim) {
        start(sim, script().post("/mirror", "order: 7").saveBody("order").get("{order}"));
        sim.run();
    }

    @Test
    void saved_value_that_is_not_a_url_is_a_mistake_of_the_test() {
        assertThat(RUNS.failure("savedValueIsNotAUrl"))
                .contains("GET {order} cannot be sent", "\"order: 7\", which is not an HTTP URL")
                .doesNotContain("No recovery");
    }

    static void malformedJsonIsChecked(Sim sim) {
        start(sim, script().post("/mirror", "{\"a\": 1, \"b\": NaN}").expectJson("/a", "1"));
        sim.run();
    }

    static void malformedJsonIsSaved(Sim sim) {
        start(sim, script().post("/mirror", "{a=1}").saveJson("a", "/a"));
        sim.run();
    }

    @Test
    void malformed_json_is_wrong() {
        assertThat(RUNS.failure("malformedJsonIsChecked")).contains("not valid JSON", "check its text with expect");
        assertThat(RUNS.failure("malformedJsonIsSaved")).contains("not valid JSON", "use saveHeader or saveBody");
    }

    @SimTest(seeds = 1, strict = true)
    void expectation_can_permit_a_login_page_or_malformed_json(Sim sim) {
        assertAllSucceed(
                sim,
                script().post("/status/303?/login", "new secret").expectStatus(303),
                script().post("/status/303?/login", "new secret").expect("Sign in"),
                script().post("/mirror", "{\"a\": 1, \"b\": NaN}").expect("\"a\": 1"));
    }

    @SimTest(seeds = 1, strict = true)
    void write_may_end_on_a_result_page(Sim sim) {
        assertAllSucceed(
                sim,
                script().post("/status/303?/thanks", "{id}"),
                script().post("/unique", "the same for all operations"),
                script().post("/login", "me").post("/orders", "{}").post("/logout", ""));
    }

    /** The service responds to the first attempt of an operation with 504, and redirects the second attempt. */
    @SimTest(seeds = 1)
    void duplicate_write_may_end_on_a_page_that_no_trial_has_seen(Sim sim) {
        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The service imitates a lost response.");
        start(sim, script().post("/votes", "{id}"));
        sim.run();
        assertThat(Simulator.of(sim).operationCounts().all()).containsEntry("failed operations", 1L);
    }

    static void permanentMaintenance(Sim sim) {
        restartAfterThreeSeconds(sim, start(sim, script().post("/closing", "{id}")));
        sim.run();
    }

    @Test
    void permanent_maintenance_page_acknowledges_no_write() {
        assertThat(RUNS.failure("permanentMaintenance")).contains("does not usually redirect");
    }

    @SimTest(seeds = 1, strict = true)
    void json_may_have_a_prefix_or_be_inside_a_string(Sim sim) {
        assertAllSucceed(sim, script().post("/mirror", ")]}'\n[\"{ }\"]").expectJson("/0", "\"{ }\""));
    }

    @SimTest(seeds = 1)
    void redirect_is_an_ordinary_status_if_the_script_does_not_follow_it(Sim sim) {
        start(sim);
        sim.client("client", () -> {
            HttpScript script = script().followingRedirects(false).get("/status/302?/echo");
            assertThatIOException()
                    .isThrownBy(() -> script.open().run("user-1"))
                    .withMessageContaining("returned 302");
            script.expectStatus(302).expect("moved").open().run("user-1");
        });
        sim.run();
    }

    static void withoutLogin(Sim sim) {
        start(sim, script().post("/orders", "{}").expectStatus(200));
        sim.run();
    }

    static void loginThatExpires(Sim sim) {
        start(sim, script().post("/login", "me").once().post("/orders", "{}"));
        sim.run();
    }

    static void forgottenSession(Sim sim) {
        restartAfterThreeSeconds(
                sim, start(sim, script().post("/session", "{id}").post("/cart?user0-5", "")));
        sim.run();
    }

    static void loginThatExpiresAfterAFault(Sim sim) {
        Machine one = start(sim, script().post("/login", "me").once().post("/orders", "{}"));
        sim.world().schedule(ofSeconds(1).toNanos(), () -> one.pause(ofMillis(10)));
        sim.run();
    }

    @Test
    void write_that_ends_on_a_login_page_is_wrong() {
        for (String method :
                List.of("withoutLogin", "loginThatExpires", "loginThatExpiresAfterAFault", "forgottenSession")) {
            Sim run = RUNS.seed(method, 1);
            assertThat(Runs.describe(run)).as(method).contains("AssertionError", "That is a login page", "asLogin()");
        }
    }

    private static void restartAfterThreeSeconds(Sim sim, Machine machine) {
        sim.world().schedule(ofSeconds(3).toNanos(), () -> {
            machine.kill();
            machine.start();
        });
    }

    @SimTest(seeds = 1)
    void maintenance_page_and_expired_entry_only_fail_operations_after_a_fault(Sim sim) {
        Machine one = start(
                sim,
                script().get("/catalog").expect("book"),
                script().put("/cache?{id}", "x").get("/cache?{id}"));
        restartAfterThreeSeconds(sim, one);
        sim.run();
        assertThat(Simulator.of(sim).operationCounts().all()).containsKey("failed operations");
        assertThat(sim.warnings()).isEmpty();
    }

    /** The first operation begins with the first instance. */
    @SimTest(seeds = 1)
    void only_instances_share_credentials(Sim sim) {
        start(sim);
        sim.client("client", () -> {
            HttpScript.to("http://one", "http://two")
                    .header("Authorization", "t")
                    .post("/set", "a=1")
                    .get("/{word}")
                    .expect("two GET /user1 body[] cookie[a=1] token[t]")
                    .get("/status/307?http://two/x")
                    .expect("cookie[a=1] token[t]")
                    .post("/status/201?../jobs/7", "")
                    .saveHeader("job", "Location")
                    .get("{job}")
                    .expect("one GET /jobs/7 ")
                    .open()
                    .run("user-1");
            script().header("Authorization", "t")
                    .post("/set", "a=1")
                    .get("/status/307?http://two/x")
                    .expect("cookie[] token[]")
                    .open()
                    .run("user-1");
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void redirects_agree_with_the_client_of_the_jdk(Sim sim) {
        start(sim);
        sim.client("client", () -> {
            HttpClient jdk = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.ALWAYS)
                    .build();
            HttpScript script = script().followingRedirects(true);
            for (int status : List.of(301, 302, 303, 307, 308)) {
                for (String method : List.of("POST", "PUT")) {
                    for (String target : List.of("../echo", "//two/echo")) {
                        String path = "/status/" + status + "?" + target;
                        HttpRequest request = HttpRequest.newBuilder(URI.create("http://one" + path))
                                .method(method, HttpRequest.BodyPublishers.ofString("x"))
                                .build();
                        script.request(method, path, "x")
                                .expect(jdk.send(request, HttpResponse.BodyHandlers.ofString())
                                        .body());
                    }
                }
            }
            script.open().run("user-1");
        });
        sim.run();
    }
}
