package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import planted.SourceLines;

/** Checks that threads can switch at the start of a static initializer that has no other switch point. */
class InitializerSwitchTest {
    private static final Simulation SHAPES = sim -> {
        sim.server("app", Shapes.class);
        sim.runFor(Duration.ofSeconds(1));
    };

    private static class Shape {
        static final Shape EMPTY = new Circle(); // cause: subclass
    }

    private static final class Circle extends Shape {
        static final Circle UNIT = new Circle();
    }

    public static final class Shapes {
        private Shapes() {}

        public static void main(String[] arguments) {
            new Thread(() -> System.out.println(Circle.UNIT != null)).start();
            System.out.println(Shape.EMPTY != null);
        }
    }

    @Test
    void class_that_creates_its_subclass_deadlocks_in_some_schedule() {
        Sim failed = LongStream.rangeClosed(1, 50)
                .mapToObj(seed ->
                        Simulator.play(SHAPES, RunSpec.ofSeed(seed).searchingDataRaces(), Budget.USUAL, new Trace()))
                .filter(sim -> sim.violation() != null)
                .findFirst()
                .orElseThrow();

        assertThat(String.valueOf(failed.violation()))
                .contains(SourceLines.of(InitializerSwitchTest.class, "subclass"));
        assertThat(Plays.hash(Plays.replay(Simulator.of(failed).plan(), SHAPES)))
                .isEqualTo(Plays.hash(failed));
        assertThat(Simulator.of(failed).schedule().switches())
                .anyMatch(preemption -> preemption.site().contains("~initialize-InitializerSwitchTest$"));
    }
}
