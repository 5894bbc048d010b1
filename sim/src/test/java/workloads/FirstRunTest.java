package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.FairClock;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** Counts the starts of a service until its test has a verdict. */
@Tag("live")
@Tag("rotated")
class FirstRunTest {
    private static final Launches SAMPLES = new Launches(Samples.class);
    private static final String IS_FIXED = "first-run.fixed";
    private static final String STATUS = "first-run.status";
    private static final String BOOTED = "The shop has booted.";

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final PrintStream original = System.out;

    static final class Shop {
        private final List<Map<String, String>> charges = new CopyOnWriteArrayList<>();
        private boolean isFixed = Boolean.getBoolean(IS_FIXED);
        private int boots;
        private int stock = Integer.MAX_VALUE;

        /** The status of a charge that exceeds the stock, and therefore has no effect. */
        private int statusIfSoldOut = 409;

        private boolean countsCustomers;
        private boolean breaksAfterDuplicate;
        private boolean losesStockAtRestart;

        void serve() throws Exception {
            boots++;
            stock = losesStockAtRestart && boots > 1 ? 0 : stock;
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.setExecutor(Executors.newFixedThreadPool(isFixed ? 1 : 4));
            server.createContext("/", exchange -> respond(exchange, 404, "no route. ".repeat(40) + "Try /charges."));
            server.createContext("/charges/", this::charge);
            server.start();
            Thread.sleep(Long.MAX_VALUE);
        }

        /** A PUT charges a customer once, a POST charges each time, and a GET counts the charges. */
        private void charge(HttpExchange exchange) throws IOException {
            Map<String, String> row =
                    Map.of("customer", exchange.getRequestURI().getPath().substring("/charges/".length()));
            String method = exchange.getRequestMethod();
            long customers = charges.stream().distinct().count();
            if ((countsCustomers ? customers : charges.size()) >= stock
                    || (breaksAfterDuplicate && customers < charges.size())) {
                respond(exchange, statusIfSoldOut, "sold out");
                return;
            }
            if (method.equals("POST") || (method.equals("PUT") && !charges.contains(row))) {
                LockSupport.parkNanos(20_000_000);
                charges.add(row);
            }
            respond(exchange, 200, "{\"count\": " + Collections.frequency(charges, row) + "}");
        }

        private static void respond(HttpExchange exchange, int status, String text) throws IOException {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }
    }

    public static final class BrokenShop {
        public static void main(String[] arguments) {
            var unused = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.SECONDS);
            throw new NoClassDefFoundError("org/postgresql/Driver");
        }
    }

    /** Each of its classes needs a second of this JVM's processor time. */
    public static final class SlowShop {
        private static final class First {
            static final long NANOS = load();
        }

        private static final class Second {
            static final long NANOS = load();
        }

        private static final class Third {
            static final long NANOS = load();
        }

        private static final class Fourth {
            static final long NANOS = load();
        }

        static long load() {
            return SimThread.simulate(() -> {
                FairClock clock = new FairClock();
                return LongStream.generate(clock::update)
                        .filter(nanos -> nanos >= TimeUnit.SECONDS.toNanos(1))
                        .findFirst()
                        .orElseThrow();
            });
        }

        public static void main(String[] arguments) throws InterruptedException {
            var unused = First.NANOS + Second.NANOS + Third.NANOS + Fourth.NANOS;
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final Shop shop = new Shop();
        private final HttpScript script = HttpScript.to("http://shop:8080");

        private Machine start(Sim sim) {
            Simulator.of(sim).atEnd(() -> System.out.print((BOOTED + "\n").repeat(shop.boots)));
            return sim.server("shop", shop::serve).readyOnPort(8080);
        }

        private Workload checkEffects(Sim sim, HttpScript requests) {
            return sim.workload("user", requests)
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("charge", shop.charges)));
        }

        private void run(Sim sim, HttpScript requests) {
            Machine server = start(sim);
            checkEffects(sim, requests);
            sim.run(Faults.of(FaultKind.KILL).on(server).during(Duration.ofSeconds(2)));
        }

        @SimTest(seeds = 30)
        void race(Sim sim) {
            run(sim, script.put("/charges/{id}", "{}"));
        }

        @SimTest(seeds = 30)
        void small_stock(Sim sim) {
            shop.stock = 10;
            run(sim, script.put("/charges/{id}", "{}"));
        }

        /** Each run's stock suffices for the learning or for the races, but not for both. */
        @SimTest(seeds = 1)
        void tight_stock(Sim sim) {
            shop.isFixed = true;
            shop.stock = 50;
            shop.statusIfSoldOut = Integer.getInteger(STATUS);
            start(sim);
            checkEffects(sim, script.put("/charges/{id}", "{}").expectStatus(200))
                    .every(Duration.ofSeconds(5));
            sim.run();
        }

        /** The stock lasts until the end of the races, but not for the load that follows them. */
        @SimTest(seeds = 1)
        void race_with_tight_stock(Sim sim) {
            shop.stock = 66;
            shop.countsCustomers = true;
            start(sim);
            checkEffects(sim, script.put("/charges/{id}", "{}").expectStatus(200))
                    .every(Duration.ofSeconds(1));
            sim.run();
        }

        @SimTest(seeds = 30)
        void race_that_breaks_the_service(Sim sim) {
            shop.breaksAfterDuplicate = true;
            run(sim, script.put("/charges/{id}", "{}"));
        }

        /** The first run has the first seed, so only a later run with races can find this bug. */
        @SimTest(from = 1, seeds = 9)
        void race_of_second_seed(Sim sim) {
            shop.isFixed = sim.seed() != 2;
            run(sim, script.put("/charges/{id}", "{}"));
        }

        /** Two overlapping calls leave right rows, but make every call after the races store another amount. */
        @SimTest(seeds = 30)
        void race_that_corrupts_later_operations(Sim sim) {
            Set<String> running = new HashSet<>();
            Map<String, Map<String, String>> rows = new LinkedHashMap<>();
            AtomicInteger overlaps = new AtomicInteger();
            start(sim);
            sim.workload("user", id -> {
                        String amount = overlaps.get() >= 32 ? "0" : "20";
                        rows.putIfAbsent(id, Map.of("customer", id, "amount", amount));
                        overlaps.addAndGet(running.add(id) ? 0 : 1);
                        Thread.sleep(100);
                        running.remove(id);
                    })
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("charge", List.copyOf(rows.values()))));
            sim.run();
        }

        @SimTest(seeds = 30)
        void wrong_path(Sim sim) {
            run(sim, script.put("/chrages/{id}", "{}"));
        }

        /** The first run passes, because it does not restart the shop. */
        @SimTest(seeds = 30)
        void sold_out_after_restart(Sim sim) {
            shop.isFixed = true;
            shop.losesStockAtRestart = true;
            run(sim, script.put("/charges/{id}", "{}"));
        }

        @SimTest(seeds = 30)
        void wrong_path_without_effects(Sim sim) {
            Machine server = start(sim);
            sim.workload("user", script.put("/chrages/{id}", "{}")).threads(1).recoveringWithin(Duration.ofSeconds(30));
            sim.run(Faults.of(FaultKind.KILL).on(server).during(Duration.ofSeconds(2)));
        }

        @SimTest(seeds = 30)
        void missing_library(Sim sim) {
            sim.server("shop", BrokenShop.class).readyOnPort(8080);
            sim.client("user", () -> {});
            sim.run(Faults.usual());
        }

        @SimTest(seeds = 1, hangSeconds = 3)
        void slow_start(Sim sim) {
            sim.server("shop", SlowShop.class);
            sim.client("user", () -> Thread.sleep(1_000));
            sim.run();
        }

        /** The learning repeats the POST, and takes much longer than this test permits. */
        @SimTest(seeds = 1, strict = true, simulatedSecondsMax = 600)
        void counted_charges(Sim sim) {
            start(sim);
            checkEffects(
                    sim,
                    script.post("/charges/{id}", "{}")
                            .afterRecovery()
                            .get("/charges/{id}")
                            .expectJson("/count", "1"));
            sim.run();
        }
    }

    @BeforeEach
    void forgetEarlierJobsAndCaptureConsole() throws IOException {
        for (Method test : Samples.class.getDeclaredMethods()) {
            Path saved = Path.of("target", "sim", ReplayLine.nameOf(Samples.class) + "." + test.getName(), "effects");
            if (Files.exists(saved)) {
                MoreFiles.deleteRecursively(saved, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        }
        System.setOut(new PrintStream(console, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restore() {
        System.setOut(original);
        System.clearProperty(IS_FIXED);
        System.clearProperty(STATUS);
    }

    private String takeConsole() {
        String text = console.toString(StandardCharsets.UTF_8);
        console.reset();
        return text;
    }

    @Test
    void race_and_its_replays_each_need_one_start_of_the_service() {
        String report = SAMPLES.report("race", "failures=1", "shrink=0");
        String search = takeConsole();
        assertThat(search.substring(0, search.indexOf("Wrong data")))
                .contains("PUT /charges/{id} returned 200, and changed charge")
                .containsOnlyOnce(BOOTED);

        String plan = "plan=" + find("-Dsim.plan=([^\\s']+)", report);
        assertThat(SAMPLES.report("race", plan, "shrink=0"))
                .contains("Two concurrent copies", find("(hash \\w+)", report));
        assertThat(takeConsole()).containsOnlyOnce(BOOTED);

        System.setProperty(IS_FIXED, "true");
        assertThat(SAMPLES.failures("race", plan)).isEmpty();
        assertThat(takeConsole()).containsOnlyOnce(BOOTED);
    }

    /** Such a plan was saved in a warm JVM, and the first start of a large service can have another hash. */
    @Test
    void plan_without_the_knob_of_the_first_run_keeps_its_warm_up(@TempDir Path folder) throws IOException {
        String text = "ariadne-plan 1\nscenario sim\nseed 1\nknob workload.request-races true\nend\n";
        Path plan = Files.writeString(folder.resolve("old.plan"), text);
        SAMPLES.report("race", "plan=" + plan, "shrink=0"); // saves the effects
        Files.delete(Path.of(
                "target", "sim", ReplayLine.nameOf(Samples.class) + ".race", "1.html")); // discards the saved report
        takeConsole();

        SAMPLES.report("race", "plan=" + plan, "shrink=0");
        String replay = takeConsole();
        assertThat(replay.substring(0, replay.indexOf("Wrong data")).lines())
                .filteredOn(BOOTED::equals)
                .hasSize(2);
    }

    @Test
    void failed_first_operation_ends_the_test_with_the_whole_response() {
        assertThat(SAMPLES.report("wrong_path", "shrink=0"))
                .contains("because a request returned 404 without faults", "Try /charges.", "1 of 1 failed");
    }

    @Test
    void setup_error_that_spares_the_first_run_ends_the_test_without_advice_about_a_fix() {
        assertThat(SAMPLES.report("sold_out_after_restart", "shrink=0"))
                .contains("although it succeeded at first", "2 of 2 failed")
                .doesNotContain("sim.verify", "confirm a fix");
        assertThat(takeConsole()).contains("The data is right after 32 races");
    }

    @Test
    void test_whose_setup_always_fails_ends_after_two_runs() {
        assertThat(SAMPLES.report("missing_library", "shrink=0"))
                .contains("The main thread of shop has ended with", "org/postgresql/Driver", "2 of 2 failed")
                .doesNotContain("sim.timeout");
        assertThat(SAMPLES.report("wrong_path_without_effects", "shrink=0")).contains("404", "2 of 2 failed");
    }

    @Test
    void start_that_keeps_initializing_classes_does_not_hang() {
        assertThat(SAMPLES.failures("slow_start")).isEmpty();
        assertThat(takeConsole()).doesNotContain("exceeded hangSeconds");
    }

    @Test
    void learning_neither_uses_the_budget_of_its_run_nor_reaches_the_final_requests() {
        assertThat(SAMPLES.failures("counted_charges")).isEmpty();
        assertThat(takeConsole()).contains("The data is right after 32 races");
    }

    @Test
    void races_of_the_first_run_are_not_listed_as_omitted() {
        System.setProperty(IS_FIXED, "true");

        assertThat(SAMPLES.failures("race", "seeds=1")).isEmpty();
        assertThat(takeConsole()).contains("The data is right after 32 races").doesNotContain("time limit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"409", "200"})
    void first_run_that_uses_up_the_stock_does_not_fail_the_test(String statusIfSoldOut) {
        System.setProperty(STATUS, statusIfSoldOut);

        assertThat(SAMPLES.failures("tight_stock")).isEmpty();
        assertThat(takeConsole()).contains("32 races", "- The first run does not count");
    }

    @Test
    void race_that_looks_like_a_used_up_stock_fails_even_if_the_time_is_up() {
        assertThat(SAMPLES.report("race_that_breaks_the_service", "time=1s", "shrink=0"))
                .contains("1 run of the search for races");
    }

    @Test
    void job_with_other_seeds_races_although_an_earlier_first_run_has_passed() {
        assertThat(SAMPLES.failures("race_of_second_seed", "seeds=1..1")).isEmpty();
        assertThat(SAMPLES.report("race_of_second_seed", "seeds=2..30", "time=1s", "shrink=0"))
                .contains("Two concurrent copies");
    }

    @Test
    void verification_accepts_a_fix_after_which_the_plan_uses_up_the_stock() {
        String report = SAMPLES.report("race_with_tight_stock", "failures=1", "shrink=0");

        System.setProperty(IS_FIXED, "true");
        assertThat(SAMPLES.failures("race_with_tight_stock", "verify=" + find("-Dsim.verify=([^\\s']+)", report)))
                .isEmpty();
    }

    @Test
    void operations_after_the_races_are_checked_too() {
        assertThat(SAMPLES.report("race_that_corrupts_later_operations", "failures=1", "shrink=0"))
                .contains("Wrong data", "amount");
    }

    @Test
    void race_that_a_later_run_finds_also_replays_with_one_start_after_an_edit() {
        String report = SAMPLES.report("race_of_second_seed", "failures=1", "shrink=3");
        takeConsole();

        System.setProperty(STATUS, "an edit");
        String plan = "plan=" + find("-Dsim.plan=([^\\s']+)", report);
        assertThat(SAMPLES.report("race_of_second_seed", plan, "shrink=0")).contains(find("(hash \\w+)", report));
        assertThat(takeConsole()).containsOnlyOnce(BOOTED);
    }

    @Test
    void second_job_races_without_learning_only_if_the_first_run_has_passed_with_the_same_code() {
        System.setProperty(IS_FIXED, "true");
        assertThat(SAMPLES.failures("race", "seeds=1")).isEmpty();
        assertThat(takeConsole()).contains("The first operation of user");
        assertThat(SAMPLES.failures("race", "seeds=1")).isEmpty();
        assertThat(takeConsole()).contains("32 races").doesNotContain("The first operation of user");

        System.clearProperty(IS_FIXED);
        for (int job = 0; job < 2; job++) {
            SAMPLES.report("race", "failures=1", "shrink=0");
            assertThat(takeConsole()).contains("The first operation of user");
        }
    }

    @Test
    void stock_that_the_learning_uses_up_is_named_as_the_cause() {
        assertThat(SAMPLES.report("small_stock", "shrink=0")).contains("If it has used up a stock or a quota");
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Configured {
        static final String STATUS = "configured.status";

        @SimTest(seeds = 2)
        void saves_jobs(Sim sim) {
            String status = System.getProperty(STATUS);
            Map<String, Map<String, String>> rows = new ConcurrentSkipListMap<>();
            sim.workload("app", id -> rows.put(id, Map.of("name", id, "status", status)))
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("job", List.copyOf(rows.values()))));
            sim.run();
        }
    }

    @Test
    void later_job_may_have_other_effects_because_of_a_property() {
        try {
            for (String status : List.of("NEW", "QUEUED")) {
                System.setProperty(Configured.STATUS, status);
                assertThat(new Launches(Configured.class).failures("saves_jobs"))
                        .isEmpty();
            }
        } finally {
            System.clearProperty(Configured.STATUS);
        }
    }
}
