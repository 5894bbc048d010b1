package dev.ariadne.sim.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that runs with many seeds. The method takes a {@link dev.ariadne.sim.harness.Sim}, builds a system in it, runs the system
 * under faults, and makes assertions.
 *
 * <pre>{@code
 * @SimTest(seeds = 500)
 * void writes_survive(Sim sim) {
 *     sim.cluster("store", 3, Store.class).readyOnPort(7000);
 *     sim.client("writer", this::write);
 *     sim.run(Faults.of(CRASH, PARTITION));
 *     assertEquals(acknowledged, sim.call(this::readAll));
 * }
 * }</pre>
 *
 * <p>The seeds run in parallel. Each has its own instance of the test class, {@code @BeforeEach} and {@code @AfterEach} calls, extensions and
 * parameters. A failed assumption skips its seed.
 *
 * <p>JUnit shows one failure for each kind of failure. Its message has the minimal faults, the likely cause and a replay command. The
 * trace, the logs and an HTML page are written to {@code target/sim/CLASS.METHOD}. These system properties change what runs:
 *
 * <ul>
 *   <li>{@code -Dsim.seed=17}, {@code 17,23} or {@code 10..20} runs exactly these seeds and writes their files.
 *   <li>{@code -Dsim.faults=2,5} or {@code none} keeps only these faults of that seed.
 *   <li>{@code -Dsim.plan=FILE} runs a saved plan, such as {@code SEED.plan} in the test's folder.
 *   <li>{@code -Dsim.repeat=17} runs each of these seeds twice, and fails at the first difference.
 *   <li>{@code -Dsim.seeds=5000} or {@code 501..1000} replaces {@link #seeds}.
 *   <li>{@code -Dsim.shrink=600} gives shrinking and the experiments ten times their default budget; {@code 0} or {@code false} turns
 *       shrinking off. A replay is shrunk only if this property is set.
 *   <li>{@code -Dsim.keepGoing} runs all seeds, instead of stopping soon after a failure.
 *   <li>{@code -Dsim.failures=3} stops after this number of failures, and {@code -Dsim.time=10m} after this real time.
 *   <li>{@code -Dsim.stopAt=a42}, {@code failure}, {@code 117} or {@code TEXT} halts a replay at that event, for the attached debugger or for one
 *       on port 5005 or {@code -Dsim.debugPort}.
 *   <li>{@code -Dsim.print='Ledger.java:21 request'} prints a value during a replay, and {@code -Dsim.log=com.acme} prints debug logs.
 *   <li>{@code -Dsim.writes=com.acme.Pool.active} or {@code 'Cache.entries[key-17]'} lists the writes of a field or a map entry during a replay.
 *   <li>{@code -Dsim.without=2} or {@code -Dsim.beside=18} adds a second run to a replay's page: one without that fault, or another seed or plan.
 *   <li>{@code -Dsim.stats} prints statistics, {@code -Dsim.hashes=DIR} saves the hash of each run, and {@code -Dsim.results=DIR} saves the result of a shard.
 *   <li>{@code -Dsim.sweep} and {@code -Dsim.crashAtEveryDiskCall}, optionally with {@code =false}, replace the attributes with those names.
 *   <li>{@code -Dsim.inevitable} estimates when a failure became inevitable, and adds that to the report. This costs up to 160 runs, or the given
 *       number.
 *   <li>{@code -Dsim.threads=2} limits the number of concurrent runs.
 * </ul>
 *
 * <p>Some build tools, such as Gradle, do not forward system properties. With those, use environment variables such as {@code SIM_SEED=17}.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(SimExtension.class)
public @interface SimTest {
    /** The number of runs, each with a seed of its own. */
    long seeds() default 500;

    /** The first seed. */
    long from() default 1;

    /**
     * Whether all optional checks are on.
     * {@code -Dsim.strict} replaces this setting.
     */
    boolean strict() default false;

    /** Seeds that failed in the past. They run first. */
    long[] regressions() default {};

    /** A resource next to the test class with more regression seeds, one per line. A {@code #} begins a comment. */
    String regressionsFile() default "";

    /**
     * Resources next to the test class with the plans of runs that failed in the past. Each plan runs every time and has its own result.
     * Unlike a seed, a plan keeps its faults when the test changes how it generates them. A plan fails if one of its faults does not happen.
     */
    String[] plans() default {};

    /**
     * Whether the test fails if no seed reaches one of its checks or buggify points. Otherwise the summary only lists them. This applies only
     * when the test runs all of its own seeds.
     */
    boolean reachAll() default false;

    /** Whether {@link dev.ariadne.sim.harness.Sim#interleaveFields} applies, including to the test's own code. */
    boolean interleaveFields() default false;

    /**
     * Packages that count as the test's own code even if they come from a jar, such as a library under test. Their subpackages are included. The
     * search concentrates its holds on these classes, and steps, reports and causes name their lines. A package without classes fails the test.
     */
    String[] ownCode() default {};

    /**
     * Whether most runs of a test with machines try each requested fault at each send and file change, instead of injecting random faults. Some of
     * those runs have no fault, so turn this off for a test that needs a fault in every run.
     */
    boolean sweep() default true;

    /**
     * Whether to replace the generated faults with an exhaustive crash test. Each seed first runs without faults. It is then repeated for each disk
     * call that a server made while faults were allowed, with one kill or power loss before, during or at the end of that call. This takes up to six
     * runs for each call, so keep the workload short and {@link #seeds} small.
     */
    boolean crashAtEveryDiskCall() default false;

    /** The maximum number of events. A run that exceeds it is treated as endless and fails. */
    long eventsMax() default 10_000_000;

    /** The maximum number of simulated seconds. A run that exceeds it is treated as endless and fails. */
    long simulatedSecondsMax() default 3_600;

    /** Seconds of real time after which a run fails as a hang. Time spent waiting for a processor does not count. */
    long hangSeconds() default 60;
}
