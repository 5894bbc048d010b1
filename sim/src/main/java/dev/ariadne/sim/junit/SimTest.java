package dev.ariadne.sim.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that plays many seeds. Its method takes a {@link dev.ariadne.sim.harness.Sim}, builds a system in it, lets it run and says
 * what must hold.
 *
 * <pre>{@code
 * @SimTest(seeds = 500)
 * void writes_survive(Sim sim) {
 *     for (int node = 1; node <= 3; node++) {
 *         sim.start(node, new Store());
 *     }
 *     sim.faults(FaultLimits.upTo(5_000_000_000L).only(FaultKind.CRASH, FaultKind.PARTITION));
 *     sim.runFor(Duration.ofSeconds(5));
 *     sim.heal();
 *     sim.always("agreement", sim.runUntil(this::allAgree, Duration.ofSeconds(5)), () -> "…");
 * }
 * }</pre>
 *
 * <p>The seeds run on all cores, each with its own instance of the test class, {@code @BeforeEach} and {@code @AfterEach} calls, extensions and
 * parameters. A failed assumption skips its seed. The seeds give one result together, and each seed that fails one more, up
 * to ten, after it was played again with its story written to {@code target/sim/CLASS.METHOD/SEED.trace} and drawn in {@code SEED.html}. The
 * message says what led to the failure, and how to see it again:
 *
 * <ul>
 *   <li>{@code -Dsim.seed=17}, or {@code 17,23}, or {@code 10..20}: plays exactly these, and writes their stories;
 *   <li>{@code -Dsim.repeat=17}: plays these twice each, and fails with the first thing that the two runs do not have in common;
 *   <li>{@code -Dsim.plan=FILE}: plays a plan, such as {@code SEED.plan} beside the story, edited or not;
 *   <li>{@code -Dsim.shrink}, or {@code -Dsim.shrink=60}: cuts the plan of each seed that fails down first, for 20 seconds or as many as it says;
 *   <li>{@code -Dsim.seeds=5000}, or {@code 501..1000}: plays so many, or those, instead of {@link #seeds}.
 * </ul>
 *
 * <p>Where such options do not reach the JVM of the tests, as with Gradle, {@code SIM_SEED=17} in the environment does the same.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(SimTestExtension.class)
public @interface SimTest {
    /** How many seeds. */
    long seeds() default 500;

    /** The first of them. */
    long from() default 1;

    /** Seeds that once found something. They run first. */
    long[] regressions() default {};

    /**
     * More of them, in a resource beside the test class: one in a line, with whatever is worth saying after a {@code #}. Empty for
     * none.
     */
    String regressionsFile() default "";

    /**
     * Plans of runs that once failed, in resources beside the test class. Each is played every time, and is a result of its own; unlike a seed it
     * stays the same run when the test draws its faults in another way.
     */
    String[] plans() default {};

    /** Whether the test fails if its own number of seeds never reaches something that is known, rather than list it. */
    boolean reachAll() default false;

    /** Whether {@link dev.ariadne.sim.harness.Sim#interleaveFields} holds, for the code of the test too. */
    boolean interleaveFields() default false;

    /** Events of one run, beyond which it is taken for one that never ends. */
    long eventsMax() default 10_000_000;

    /** Simulated seconds of one run, beyond which it is taken for one that never ends. */
    long simulatedSecondsMax() default 3_600;

    /**
     * Seconds of real time after which a run is given up, without those that other programs had the processors for. A guard against runs that
     * hang; it decides nothing else.
     */
    long hangSeconds() default 60;
}
