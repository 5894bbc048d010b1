package properties;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Lists;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimProperty;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import searching.Launches;

/** Runs one table of test bodies under all three annotations. */
@Tag("live")
class SameVerdictTest {
    /** The samples read the name of their body from this property of the build. */
    private static final String BODY = "properties.body";

    public static final class Server {
        public static void main(String[] unused) throws IOException {
            try (ServerSocket listener = new ServerSocket(7000)) {
                while (true) {
                    listener.accept().close();
                }
            }
        }
    }

    @SuppressWarnings({"ImmutableEnumChecker", "AddressSelection"
    }) // the lambdas have no state, and a machine has one address
    enum Body {
        CORRECT("", sim -> {
            connect(sim, "server");
            sim.run();
        }),
        CORRECT_UNDER_FAULTS("", sim -> load(sim, FaultKind.CRASH)),
        FAILED_ASSERTION("expected: 2", sim -> {
            sim.runFor(ofSeconds(1));
            assertThat(1).isEqualTo(2);
        }),
        EVERY_OPERATION_FAILS("Every client operation failed", sim -> {
            connect(sim, "misspelled");
            sim.run();
        }),
        NO_FAULT_HAPPENS("None of the requested faults happened", sim -> {
            connect(sim, "server");
            sim.run(Faults.of(FaultKind.SYNC_FAILURE).during(ofSeconds(1)));
        }),
        CLIENT_NEVER_RUNS("Client never started", sim -> connect(sim, "server")),
        NO_CHECK_IS_REACHED("reached none of its checks", sim -> {
            sim.runFor(ofSeconds(1));
            sim.sometimes("a retry", false);
        }),
        EMPTY("never let simulated time pass", sim -> {}),
        SOME_SEEDS_ARE_SKIPPED("", sim -> {
            assumeTrue(sim.seed() != 1);
            sim.runFor(ofSeconds(1));
        });

        /** A part of the failure's message, or an empty string if the test passes. */
        final String failure;

        final Consumer<Sim> code;

        Body(String failure, Consumer<Sim> code) {
            this.failure = failure;
            this.code = code;
        }

        private static void connect(Sim sim, String host) {
            sim.server("server", Server.class).readyOnPort(7000);
            sim.client("app", client -> client.attempt(() -> new Socket(host, 7000).close()));
        }

        static void load(Sim sim, FaultKind kind) {
            sim.server("server", Server.class).readyOnPort(7000);
            sim.workload("app", id -> new Socket("server", 7000).close());
            sim.run(Faults.of(kind).during(ofSeconds(3)));
        }

        static void run(String name, Sim sim) {
            valueOf(name).code.accept(sim);
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Jupiter {
        @SimTest(seeds = 8)
        void seeded(Sim sim) {
            Body.run(System.getProperty(BODY), sim);
        }

        @Test
        @OnMachine(seedCount = 4)
        void on_machine(Sim sim) {
            Body.run(System.getProperty(BODY), sim);
        }

        @Test
        @OnMachine
        void with_one_seed(Sim sim) {
            Body.load(sim, FaultKind.PARTITION); // the partitions of seed 1 hit no connection
        }
    }

    static class Jqwik extends Sample {
        @Property(tries = 8)
        @SimProperty
        void property(Sim sim, @ForAll boolean unused) {
            Body.run(System.getProperty(BODY), sim);
        }
    }

    /** Returns the message of each annotation's failure, or an empty string if its test passes. */
    private static List<String> run(Body body, String... options) {
        List<String> all = Lists.asList("shrink=0", options);
        System.setProperty(BODY, body.name());
        try {
            Launches jupiter = new Launches(Jupiter.class);
            return List.of(
                    String.join("\n", jupiter.failures("seeded", all.toArray(String[]::new))),
                    String.join("\n", jupiter.failures("on_machine", all.toArray(String[]::new))),
                    Sample.failure(Jqwik.class, "property", all.toArray(String[]::new)));
        } finally {
            System.clearProperty(BODY);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "EMPTY", mode = EnumSource.Mode.EXCLUDE)
    void a_body_has_the_same_verdict_under_all_annotations(Body body) {
        assertThat(run(body)).allSatisfy(message -> {
            assertThat(message).contains(body.failure);
            assertThat(message.isEmpty()).as(message).isEqualTo(body.failure.isEmpty());
        });
    }

    @Test
    void an_accepted_finding_that_ends_every_run_fails_under_all_annotations(@TempDir Path top) {
        assertThat(run(Body.FAILED_ASSERTION, "top=" + top, "accept=true"))
                .allSatisfy(message -> assertThat(message).startsWith("Every seed ended at an accepted finding"));
    }

    @Test
    void only_a_test_on_a_machine_may_merely_compute() {
        assertThat(run(Body.EMPTY))
                .map(message -> message.contains(Body.EMPTY.failure) ? "rejected" : message)
                .containsExactly("rejected", "", "rejected");
    }

    @Test
    void a_test_on_a_machine_tries_further_seeds_until_a_fault_has_happened() {
        assertThat(new Launches(Jupiter.class).failures("with_one_seed")).isEmpty();
    }
}
