package workloads;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.loading.OwnPackages;
import dev.ariadne.sim.loading.RewriteOptions;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import dev.ariadne.sim.world.Trace;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import services.Runs;

/** A script distinguishes an outage from a wrong response. */
@Tag("live")
class HttpScriptTest {
    private static HttpScript put() {
        return HttpScript.to("http://shop:8080").put("/orders/{id}", "book for {id}");
    }

    private static HttpScript plain() {
        return put().get("/orders/{id}").expect("book");
    }

    /** The example of the manual. */
    private static HttpScript durable(Machine shop) {
        return put().expectStatus(200, 201)
                .get("/orders/{id}")
                .expectStatus(200)
                .expect("book for {id}")
                .afterPowerLoss(shop)
                .get("/orders/{id}")
                .expect("book for {id}")
                .get("/orders")
                .expectCount("book for {id}", 1);
    }

    private static Sim run(String mode, Function<Machine, HttpScript> script, Consumer<Workload> settings) {
        return run(mode, script, settings, 1);
    }

    private static Sim run(String mode, Function<Machine, HttpScript> script, Consumer<Workload> settings, long seed) {
        return Sim.play(
                sim -> {
                    TestClasses classes = TestClasses.of(
                            Shop.class,
                            new RewriteOptions(
                                    false,
                                    false,
                                    OwnPackages.NONE,
                                    sim.world().trace().probes()));
                    Simulator.of(sim).atEnd(classes::close);
                    sim.accept(GenericCheck.PROGRAMMING_ERROR, "This must not hide a wrong response.");
                    if (!mode.equals("cold cache")) {
                        sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The shop imitates outages.");
                    }
                    Machine shop = sim.server("shop", classes.find(Shop.class), mode);
                    settings.accept(sim.workload("user", script.apply(shop))
                            .threads(1)
                            .every(ofSeconds(4))
                            .recoveringWithin(ofSeconds(60)));
                    sim.run();
                },
                seed,
                Budget.USUAL,
                new Trace());
    }

    private static String result(String mode, Function<Machine, HttpScript> script) {
        Sim run = run(mode, script, Workload::retrying);
        return Runs.describe(run) + String.join("", run.warnings());
    }

    @SimTest(seeds = 2, strict = true)
    void correct_service_passes_under_faults(Sim sim) {
        Machine shop = sim.server("shop", Shop.class, "correct");
        sim.workload("user", durable(shop)).threads(1).every(ofSeconds(2)).retrying();
        sim.run(Faults.usual().during(ofSeconds(5)));
    }

    @Test
    void dropped_write_fails_with_and_without_retries() {
        String loss = "returned 404 with \"\", although the service had acknowledged PUT /orders/user-2.";
        assertThat(result("drops", shop -> plain())).contains(loss);
        assertThat(Runs.describe(run("drops", shop -> plain(), load -> {}))).contains(loss);
    }

    @Test
    void retry_after_an_outage_does_not_repeat_an_acknowledged_write() {
        assertThat(result("drops and is busy", HttpScriptTest::durable)).contains("404", "the status must be 200");
    }

    @Test
    void final_requests_find_lost_duplicate_and_unreadable_orders() {
        assertThat(result("unsynced", HttpScriptTest::durable)).contains("checked them after the final power loss");
        assertThat(Runs.describe(run("duplicates", HttpScriptTest::durable, Workload::retrying, 2)))
                .contains("\"book for user-2\" 2 times instead of 1", "after the recovery");
        assertThat(result("unreadable", HttpScriptTest::durable))
                .contains("could not check its writes", "returned 500");
    }

    @Test
    void late_visibility_is_wrong_unless_it_is_declared() {
        assertThat(result("lags", shop -> plain())).contains("had acknowledged PUT /orders/user-2", "add eventually()");
        assertThat(result("lags", shop -> plain().eventually())).isEqualTo("passed");
        assertThat(result("lags", shop -> put().get("/orders/{id}").expectStatus(200, 404)))
                .isEqualTo("passed");
        assertThat(result("lags after 202", shop -> plain())).isEqualTo("passed");
        assertThat(result("drops after 202", shop -> plain())).contains("still wrong after 45 s");
        assertThat(result("drops", shop -> plain().eventually())).contains("still wrong after 45 s");
    }

    @Test
    void empty_response_fails_an_expectation_and_otherwise_warns() {
        assertThat(result("empty", shop -> plain())).contains("does not contain \"book\"");
        assertThat(result("empty", shop -> put().saveJson("order", "/id"))).contains("has no value at /id");
        assertThat(result("empty", shop -> put().get("/orders/{id}")))
                .startsWith("passed")
                .contains("empty body");
    }

    @Test
    void conflicts_rate_limits_and_repeated_deletes_are_not_wrong() {
        assertThat(result(
                        "busy",
                        shop -> plain().expectStatus(200)
                                .delete("/orders/{id}")
                                .expectStatus(204)
                                .afterRecovery()
                                .get("/orders/{id}")
                                .expectStatus(404)))
                .isEqualTo("passed");
    }

    @Test
    void operation_keeps_its_cookies_and_values_and_follows_redirects() {
        assertThat(result(
                        "correct",
                        shop -> put().header("Token", "{cookie}")
                                .get("/orders/{id}")
                                .saveBody("order")
                                .get("/me")
                                .expectJson("/cookies/0", "\"null\"")
                                .expectJson("/token", "\"null\"")
                                .post("/login", "{}")
                                .withHeader("User", "{id}")
                                .saveJson("cookie", "/cookies/0")
                                .post("/login", "{}")
                                .expectStatus(303)
                                .saveHeader("page", "Location")
                                .get("{page}?{order}")
                                .expectJson("/token", "user={id}")
                                .expectJson("/query", "book for {id}")))
                .isEqualTo("passed");
        assertThat(result("correct", shop -> put().get("/me").expectJson("/token", "x")))
                .contains("has \"null\" at /token instead of \"x\"");
    }

    @Test
    void misspelled_placeholder_is_rejected() {
        assertThatThrownBy(() -> put().get("/orders/{order}")).hasMessageContaining("no earlier request saves");
    }

    private static HttpScript listed(Machine shop) {
        return put().afterPowerLoss(shop).get("/orders").expectCount("book for {id}", 1);
    }

    @Test
    void power_loss_precedes_the_reads_in_odd_seeds() {
        assertThat(result("syncs on read", HttpScriptTest::listed)).contains("after the final power loss");
    }

    @Test
    void final_check_is_repeated_after_idle_time() {
        assertThat(result("duplicates later", HttpScriptTest::listed))
                .contains("2 times", "after 180 s without requests");
    }

    @Test
    void recurring_errors_of_the_final_check_fail() {
        assertThat(result("cold cache", shop -> put().afterPowerLoss(shop).get("/orders/{id}")))
                .startsWith("Failure without a fault")
                .contains("had to repeat", "returned 500");
    }

    @Test
    void json_literal_does_not_match_a_string() {
        assertThat(result("correct", shop -> put().get("/me").expectJson("/token", "null")))
                .contains("has \"null\" at /token instead of null");
    }
}
