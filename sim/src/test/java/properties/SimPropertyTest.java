package properties;

import static org.assertj.core.api.Assertions.assertThat;
import static properties.Sample.failure;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimProperty;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

class SimPropertyTest {
    private static final Path TOP = Path.of(System.getProperty("ariadne.top"));

    sealed interface Step {
        record Add(int amount) implements Step {}

        record Note(String text) implements Step {}
    }

    static class Shape {}

    static class Circle extends Shape {}

    static class OnHosts extends Sample {
        private int boots;

        @BeforeTry
        void countFromTen() {
            boots += 10;
        }

        @Property(tries = 50, seed = "1")
        @SimProperty
        boolean boots_once(Sim sim, @ForAll @IntRange(max = 100) int size) {
            Assume.that(size != 7);
            sim.start(1, host -> {
                boots++;
                return (from, message) -> {};
            });
            sim.run(Faults.of(FaultKind.CRASH).during(Duration.ofSeconds(5)));
            return size < 7 || boots == 11;
        }

        @Property(tries = 5, seed = "1")
        @SimProperty
        void has_a_function(Sim sim, @ForAll("functions") Runnable function) {}

        @Provide
        Arbitrary<Runnable> functions() {
            return Arbitraries.just(() -> {});
        }

        @Property(tries = 5, seed = "1")
        @SimProperty
        void has_a_subclass(Sim sim, @ForAll("shapes") List<Shape> shapes) {}

        @Provide
        Arbitrary<List<Shape>> shapes() {
            return Arbitraries.just(List.of(new Circle()));
        }

        @Property(tries = 5, seed = "1")
        @SimProperty
        boolean has_the_declared_class(Sim sim, @ForAll("circles") List<Circle> circles) {
            return false;
        }

        @Provide
        Arbitrary<List<Circle>> circles() {
            return Arbitraries.just(List.of(new Circle()));
        }
    }

    static class OnMachines extends Sample {
        @Property(tries = 20, seed = "1")
        @SimProperty
        void sum_is_small(@ForAll("steps") List<Step> steps, Sim sim) {
            List<Integer> added = new ArrayList<>();
            sim.client("client", () -> {
                for (Step step : steps) {
                    Thread.sleep(60_000);
                    added.add(step instanceof Step.Add add ? add.amount() : 0);
                }
            });
            sim.timeout(Duration.ofMinutes(10));
            sim.run();
            assertThat(added).allMatch(amount -> amount < 5);
        }

        @Provide
        Arbitrary<List<Step>> steps() {
            return Arbitraries.<Step>oneOf(
                            Arbitraries.integers().between(0, 9).map(Step.Add::new),
                            Arbitraries.strings().map(Step.Note::new))
                    .list()
                    .ofMaxSize(5);
        }
    }

    @Test
    void a_failure_has_a_small_input_minimal_faults_a_page_and_a_plan_that_replays() {
        String report = failure(OnHosts.class, "boots_once");
        assertThat(report).contains("The property has returned false.", "Minimal faults (1 of ", "Input:  [8]");
        assertThat(TOP.resolve(Launches.find("Page: +(\\S+)", report))).exists();

        String plan = Launches.find("-Dsim.plan='?([^\\s']+)", report);
        assertThat(TOP.resolve(plan)).content().contains("knob property-input [8]");
        assertThat(failure(OnHosts.class, "boots_once", "plan=" + plan)).contains(Launches.find("(hash \\w+)", report));
    }

    @Test
    void a_seed_cannot_replay_a_property() {
        assertThat(failure(OnHosts.class, "boots_once", "seed=1")).contains("A seed has no input.");
    }

    @Test
    void an_input_that_a_plan_cannot_store_is_rejected() {
        assertThat(failure(OnHosts.class, "has_a_function")).contains("a plan cannot store the java.lang.Runnable");
    }

    @Test
    void an_object_is_rejected_if_its_copy_would_have_another_class() {
        assertThat(failure(OnHosts.class, "has_a_subclass")).contains("a plan cannot store", "its copy differs");
        assertThat(failure(OnHosts.class, "has_the_declared_class")).contains("The property has returned false.");
    }

    @Test
    @Tag("live")
    void client_code_on_a_machine_gets_the_generated_records() {
        assertThat(failure(OnMachines.class, "sum_is_small")).contains("Input:  [[{\"Add\":{\"amount\":5}}]]");
    }
}
