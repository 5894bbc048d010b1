package dev.ariadne.sim.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs an ordinary JUnit Jupiter test on a simulated machine. Its threads, sockets, files and clocks are simulated, so a busy computer cannot
 * disturb it, and waiting takes no real time. On a class, the annotation applies to all tests of the class, its subclasses and its
 * {@code @Nested} classes, except for {@link SimTest}s.
 *
 * <p>Each run loads the test class anew and executes the whole lifecycle on the machine, from {@code @BeforeAll} to {@code @AfterAll}, including
 * extensions. {@code @Timeout} measures real time, and a value below one minute counts as one minute.
 *
 * <p>A test or lifecycle method can have a parameter of type {@code Sim}, to add servers and faults. Its clients are threads on the test's machine.
 */
@Documented
@Inherited
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SimExtension.class)
public @interface OnMachine {
    /** The number of consecutive seeds. If the test has threads, further runs search their schedules. */
    int seedCount() default 1;

    /** The first seed. */
    long from() default 1;

    /** Simulated seconds after which a run fails. */
    long simulatedSecondsMax() default 3_600;

    /**
     * Seconds of real time after which a run fails as a hang. Time spent waiting for a processor does not count. A longer {@code @Timeout} raises
     * this limit.
     */
    long hangSeconds() default 60;

    /** Whether all optional checks are on. {@code -Dsim.strict} replaces this setting. */
    boolean strict() default false;
}
