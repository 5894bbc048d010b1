package planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Conclusion;
import dev.ariadne.sim.engine.cause.Investigation;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.shrink.RunBudget;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Frames;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Checks the report about a service for which no experiment has run. */
class FaultEffectsTest {
    /** The service is waiting for its database when their connection is reset. */
    static void serviceHidesAReset(Sim sim) {
        sim.server(
                        "db",
                        () -> Lines.serve(request -> {
                            Thread.sleep(400);
                            return request;
                        }))
                .readyOnPort(Lines.PORT);
        sim.server(
                        "shop",
                        () -> Lines.serve(request -> {
                            try {
                                return "number " + Integer.parseInt(request);
                            } catch (NumberFormatException e) {
                                // Every request throws this exception, so the report must not list it.
                            }
                            try {
                                return Lines.call("db", request);
                            } catch (IOException e) {
                                return "";
                            }
                        }))
                .readyOnPort(Lines.PORT);
        sim.server("idle", () -> new CountDownLatch(1).await());
        sim.awaitReady();
        Simulator.of(sim).faults(List.of(new TimedFault(sim.world().now() + 200_000_000, new Fault.Reset(1, 2))));
        String responses = sim.call(() -> Lines.call("shop", "order-1") + Lines.call("shop", "order-2"));
        sim.runFor(Duration.ofMinutes(1));
        sim.always("responses", responses.contains("order-1"), () -> "a response was empty");
    }

    @Test
    void report_names_the_request_in_flight_and_the_next_exception() {
        TracedRun run = TracedRun.of(FaultEffectsTest.class, "serviceHidesAReset", 1);
        RunResult.Ended failed = RunResult.of(run.sim(), null);
        Variants none = new Variants((Runner) null, RunBudget.of(0, Deadline.none()));

        Conclusion conclusion = Investigation.begin(
                        run.chronicle(),
                        failed.plan(),
                        Optional.empty(),
                        none.rerunsOf(failed),
                        (folder, file) -> Optional.empty())
                .conclude(Simulator.of(run.sim()).checks().where(), Frames::isOfUser);

        assertThat(conclusion.cause()).isEmpty();
        assertThat(conclusion.faultNotes().values().toString())
                .containsSubsequence(
                        "shop had a request in flight at Lines.java:",
                        "FaultEffectsTest.java:",
                        "sent \"order-1\" to db");
        assertThat(conclusion.evidence()).noneMatch(section -> section.heading().contains("on idle"));
        Section exceptions = conclusion.evidence().get(0);
        assertThat(String.join("\n", exceptions.text()))
                .containsSubsequence(
                        "Exceptions after the fault:", "shop got SocketException", "caught at FaultEffectsTest.java:")
                .doesNotContain("NumberFormatException");
        assertThat(exceptions.activities()).extracting(Activity::kind).containsOnly(Activity.Kind.EXCEPTION);
    }
}
