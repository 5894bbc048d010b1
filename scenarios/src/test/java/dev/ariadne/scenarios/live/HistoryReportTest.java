package dev.ariadne.scenarios.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.report.Isolation;
import dev.ariadne.sim.check.Wording;
import dev.ariadne.sim.engine.diagnosis.Diagnoser;
import dev.ariadne.sim.engine.finding.Occurrence;
import dev.ariadne.sim.engine.report.FailureReport;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Trace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Checks the report and the page of a run whose history has a violation long before its end. */
@SuppressWarnings("AddressSelection") // a machine has one address
class HistoryReportTest {
    private static final String LAUNCHED = "samples.launched";
    private static final String HEADING = "The contradicting operations, and what led to them:";

    private static final List<String> STALE_READ_STEPS = List.of(
            "node 2 CALL swap \"v4\" (process 2, event 8)",
            "node 2 → 1 swap v4",
            "node 1 → 2 v2",
            "node 2 RETURN swap \"v4\" -> \"v2\" (process 2, event 9)",
            "node 2 CALL get (process 2, event 10)",
            "node 2 → 1 get",
            "node 1 → 2 v2",
            "node 2 RETURN get -> \"v2\" (process 2, event 11): impossible");

    @TempDir
    Path folder;

    private enum Bug {
        STALE_READ,
        LOST_WRITE
    }

    /** A register whose write returns the previous value. The model does not declare its reads. */
    private static final class SwapModel implements Model<String> {
        @Override
        public String initial() {
            return "-";
        }

        @Override
        public @Nullable String step(String value, Operation call) {
            return call.ok() && !value.equals(call.output())
                    ? null
                    : Objects.requireNonNullElse((String) call.input(), value);
        }
    }

    /** A server that mishandles the value "v4". */
    private static final class Register {
        private final Bug bug;
        private String value = "-";
        private String readable = "-";

        Register(Bug bug) {
            this.bug = bug;
        }

        String handle(String request) {
            if (request.equals("get")) {
                return readable;
            }
            String old = value;
            String next = request.substring("swap ".length());
            value = next.equals("v4") && bug == Bug.LOST_WRITE ? old : next;
            readable = next.equals("v4") ? old : next;
            return old;
        }
    }

    /** Alternates between swaps and reads. It records its own clock, which differs from the run's time. */
    private static final class Client implements Booted {
        private final Sim sim;
        private final Host host;
        private final Recorder history;
        private final List<Long> runTimes;
        private int open = -1;

        Client(Sim sim, Host host, Recorder history, List<Long> runTimes) {
            this.sim = sim;
            this.host = host;
            this.history = history;
            this.runTimes = runTimes;
            host.after(0, this::next);
        }

        private void next() {
            String value = open % 2 == 0 ? null : "v" + (open + 1);
            open = history.invoke(2, null, value == null ? "get" : "swap", value, host.now());
            runTimes.add(sim.world().now());
            host.send(1, (value == null ? "get" : "swap " + value).getBytes(UTF_8), "request");
        }

        @Override
        public void receive(int from, byte[] bytes) {
            history.complete(open, Outcome.OK, new String(bytes, UTF_8), host.now());
            runTimes.add(sim.world().now());
            host.after(10_000_000, this::next);
        }
    }

    private static Recorder record(Sim sim, Bug bug, List<Long> runTimes) {
        Recorder history = new Recorder();
        sim.network().describeWith(bytes -> new String(bytes, UTF_8));
        sim.start(1, host -> {
            Register register = new Register(bug);
            return (from, bytes) ->
                    host.send(from, register.handle(new String(bytes, UTF_8)).getBytes(UTF_8), "response");
        });
        sim.start(2, host -> new Client(sim, host, history, runTimes));
        sim.runFor(Duration.ofSeconds(1));
        return history;
    }

    private static Simulation checking(Bug bug) {
        return sim -> Linearizability.assertHolds(new SwapModel(), record(sim, bug, new ArrayList<>()));
    }

    private Runner runner(Simulation test) {
        OutputFolder output = new OutputFolder("Sample.test", folder.resolve("out"), folder);
        return new Runner(output, new ReplayLine(given -> "replay", Map.of()), Duration.ofMinutes(5)) {
            @Override
            protected RunResult.Ended play(RunSpec spec, Trace trace) {
                return RunResult.of(Simulator.play(test, spec, Budget.USUAL, trace), null);
            }
        };
    }

    private List<String> report(Simulation test) {
        Runner runner = runner(test);
        TracedRun traced = TracedRun.of(runner, 1, null, line -> {});
        assertThat(traced.result().trace().hash())
                .isEqualTo(runner.run(1, null).trace().hash());
        return FailureReport.of(new Diagnoser(runner, 0, new Options(name -> Optional.empty())).describe(traced))
                .lines();
    }

    private static List<String> section(List<String> report) {
        return report.stream()
                .dropWhile(line -> !line.equals(HEADING))
                .skip(1)
                .takeWhile(line -> !line.isEmpty())
                .map(line -> line.strip().replaceAll(" +", " "))
                .toList();
    }

    private static List<String> withoutTimes(List<String> lines) {
        return lines.stream().map(line -> line.replaceFirst("^\\S+ s ", "")).toList();
    }

    @Test
    void report_lists_the_contradicting_operations_and_their_messages_in_the_time_of_the_run() {
        List<String> report = report(checking(Bug.STALE_READ));

        assertThat(withoutTimes(section(report))).isEqualTo(STALE_READ_STEPS);
        assertThat(section(report)).allMatch(line -> line.matches("0\\.0[45]\\d{4} s .*"));
        assertThat(report).noneMatch(line -> line.startsWith("Last events"));
    }

    @Test
    void history_without_a_recorder_is_located_by_its_times() {
        Simulation test = sim -> {
            List<Long> times = new ArrayList<>();
            List<Operation> operations = new ArrayList<>();
            for (Operation each :
                    record(sim, Bug.STALE_READ, times).history().operations().subList(0, 20)) {
                int event = each.invoked().event();
                operations.add(new Operation(
                        2,
                        null,
                        each.function(),
                        each.input(),
                        Outcome.OK,
                        each.output(),
                        new Moment(event, times.get(event)),
                        new Moment(event + 1, times.get(event + 1))));
            }
            History history = new History(operations);
            assertThat(LinearizabilityChecker.check(new SwapModel(), history, Limits.steps(10_000))
                            .isLinearizable())
                    .isTrue();
        };

        assertThat(withoutTimes(section(report(test)))).isEqualTo(STALE_READ_STEPS);
    }

    @Test
    void tolerated_violation_does_not_explain_a_later_failure() {
        List<String> report = report(sim -> {
            History history = record(sim, Bug.STALE_READ, new ArrayList<>()).history();
            var unused = LinearizabilityChecker.check(new SwapModel(), history, Limits.steps(10_000));
            sim.runFor(Duration.ofMillis(1));
            throw new AssertionError("another bug");
        });

        assertThat(report).doesNotContain(HEADING).anyMatch(line -> line.contains("another bug"));
    }

    @Test
    void stale_read_and_lost_write_of_a_users_model_are_different_findings() {
        RunResult stale = runner(checking(Bug.STALE_READ)).run(1, null);
        RunResult lost = runner(checking(Bug.LOST_WRITE)).run(1, null);

        assertThat(stale.violation().detail()).startsWith("The history is not linearizable: stale read.");
        assertThat(lost.violation().detail()).startsWith("The history is not linearizable: lost write.");
        assertThat(FindingId.of(Objects.requireNonNull(stale.failure())))
                .isNotEqualTo(FindingId.of(Objects.requireNonNull(lost.failure())));
    }

    /** Returns a run in which a value that a read has seen vanishes. A read or a swap is the first to miss it. */
    private static Simulation vanishingAfter(int swaps, boolean isMissedByRead) {
        return sim -> {
            Recorder history = new Recorder();
            for (int i = 0; i < swaps; i++) {
                String old = i == 0 ? "-" : "v" + (i - 1);
                history.call(1, "swap", "v" + i, () -> old);
            }
            String last = "v" + (swaps - 1);
            history.call(1, "get", null, () -> last);
            history.call(2, isMissedByRead ? "get" : "swap", isMissedByRead ? null : "x", () -> "-");
            history.call(2, "swap", "y", () -> isMissedByRead ? "-" : "x");
            Linearizability.assertHolds(new SwapModel(), history);
        };
    }

    @Test
    void anomaly_has_one_id_whatever_its_explanation() {
        List<Occurrence> lost = Stream.of(vanishingAfter(1, true), vanishingAfter(1, false), vanishingAfter(50, true))
                .map(test -> Occurrence.failuresOf(runner(test).run(1, null)).get(0))
                .toList();

        assertThat(lost.stream().map(Occurrence::id).distinct()).hasSize(1);
        assertThat(lost.stream().map(each -> Wording.of(each.failure().where())).distinct())
                .hasSizeGreaterThan(1);
    }

    @Test
    void report_lists_the_transactions_of_an_anomaly() {
        List<String> report = report(sim -> {
            Recorder history = new Recorder();
            history.transaction("ada", transaction -> transaction.write("y", 5, () -> {}));
            sim.runFor(Duration.ofSeconds(1));
            history.transaction("bob", transaction -> transaction.write("x", 1, () -> {}));
            sim.runFor(Duration.ofSeconds(1));
            history.transaction("eve", transaction -> transaction.read("x", () -> null));
            sim.runFor(Duration.ofSeconds(1));
            Isolation.assertHolds(ConsistencyModel.STRICT_SERIALIZABLE, history);
        });

        assertThat(section(report))
                .map(line -> line.replaceFirst(" txn .* \\(", " ("))
                .containsExactly(
                        "1.000000 s CALL (process \"bob\", event 2)",
                        "1.000000 s RETURN (process \"bob\", event 3)",
                        "2.000000 s CALL (process \"eve\", event 4)",
                        "2.000000 s RETURN (process \"eve\", event 5): impossible");
    }

    /** Serves the register on a machine, and writes each request to a file. */
    public static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws IOException {
            Register register = new Register(Bug.STALE_READ);
            try (ServerSocket server = new ServerSocket(7000)) {
                while (true) {
                    try (Socket client = server.accept()) {
                        String request = readLine(client);
                        if (request != null) {
                            Files.writeString(Path.of("last"), request);
                            client.getOutputStream().write((register.handle(request) + "\n").getBytes(UTF_8));
                        }
                    }
                }
            }
        }

        static @Nullable String readLine(Socket socket) throws IOException {
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }

        static @Nullable String send(String request) throws IOException {
            try (Socket server = new Socket("server", 7000)) {
                server.getOutputStream().write((request + "\n").getBytes(UTF_8));
                return readLine(server);
            }
        }
    }

    /** Only the code of a {@code SimTest} can run on machines. This sample fails on purpose. */
    @EnabledIf("isLaunched")
    static final class OnMachines {
        static boolean isLaunched(ExtensionContext context) {
            return context.getConfigurationParameter(LAUNCHED).isPresent();
        }

        @SimTest(seeds = 1)
        void register(Sim sim) {
            Recorder history = new Recorder();
            sim.server("server", Server.class).readyOnPort(7000);
            sim.client("app", () -> {
                for (int i = 0; i < 20; i++) {
                    String value = "v" + i;
                    history.call("app", "swap", value, () -> Server.send("swap " + value));
                    history.call("app", "get", null, () -> Server.send("get"));
                }
            });
            sim.run();
            Linearizability.assertHolds(new SwapModel(), history);
        }
    }

    @Test
    @Tag("live")
    void report_of_machines_has_the_requests_the_disk_calls_and_the_responses() {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .enableLauncherSessionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(OnMachines.class))
                                .filters(EngineFilter.includeEngines("junit-jupiter"))
                                .configurationParameters(Map.of(LAUNCHED, "true", "sim.shrink", "0"))
                                .build(),
                        results);
        Throwable failure = results.getSummary().getFailures().get(0).getException();
        List<String> report = String.valueOf(failure.getMessage()).lines().toList();

        assertThat(withoutTimes(section(report)))
                .as(String.join("\n", report))
                .map(line -> line.replaceFirst("( (to|\\w+ to) \\S+| last), \\d+ bytes:", "")
                        .replaceFirst(" at HistoryReportTest.java:\\d+$| \\(process .*\\)", ""))
                .containsExactly(
                        "app CALL swap \"v4\"",
                        "app \"swap v4\\n\"",
                        "server write \"swap v4\"",
                        "server \"v3\\n\"",
                        "app RETURN swap \"v4\" -> \"v3\"",
                        "app CALL get",
                        "app \"get\\n\"",
                        "server write \"get\"",
                        "server \"v3\\n\"",
                        "app RETURN get -> \"v3\": impossible");
    }

    @Test
    @Tag("live")
    @Timeout(300)
    void page_opens_at_the_impossible_result_and_lists_the_same_steps_as_the_report() throws Exception {
        NeedsBrowser.check();
        TracedRun traced = TracedRun.of(runner(checking(Bug.STALE_READ)), 1, null, line -> {});
        Path page = Files.writeString(folder.resolve("page.html"), traced.page().html());

        try (Browser browser =
                Browser.open(folder.resolve("browser"), page, "!!document.querySelector('#states tr')")) {
            String steps = (String)
                    browser.evaluate(
                            "[...$('steps').children].map(step => step.querySelector('.at').parentElement.textContent).join('\\n')");
            assertThat(Splitter.on('\n').splitToList(steps.replaceAll("(?m)^\\S+ ms +", "")))
                    .startsWith(STALE_READ_STEPS.toArray(String[]::new))
                    .hasSize(STALE_READ_STEPS.size() + 1);
            assertThat((String) browser.evaluate("$('what').textContent"))
                    .endsWith(STALE_READ_STEPS.get(7).substring(7));
            assertThat((String) browser.evaluate("JSON.parse($('checked').textContent)"))
                    .containsIgnoringCase("stale read");
            browser.showOn(390, 800, false);
            assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo(true);
        }
    }
}
