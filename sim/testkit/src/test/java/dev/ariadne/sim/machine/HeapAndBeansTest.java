package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import programs.BeanCases;
import programs.GarbageCases;

/** Checks that programs on a machine cannot observe the real garbage collector or the real JVM. */
class HeapAndBeansTest {
    @Test
    @Tag("live")
    void garbage_is_collected_at_points_that_only_the_program_determines() {
        List<String> lines = run(GarbageCases.class, false);
        assertThat(lines)
                .containsExactly(
                        "explicit: true true true",
                        "order: [0, 1, 3, 4]",
                        "enqueue: null true false",
                        "cleaner: Cleaner-",
                        "finalizer: true",
                        "timer: true",
                        "ended thread: true",
                        "compiled local: true",
                        "polling: 199999",
                        "weak map: 37",
                        "allocation: true");
        assertThat(run(GarbageCases.class, true)).isEqualTo(lines);
    }

    @Test
    void platform_beans_describe_the_simulated_machine() {
        List<String> lines = run(BeanCases.class, false);
        assertThat(lines)
                .startsWith(
                        "machine: 2 4",
                        "heap: 1 true",
                        "option: true",
                        "servers: 1",
                        "recorder: false",
                        "blocked: BLOCKED by main true true",
                        "deadlock: 2 true")
                .contains("attribute java.lang:type=Threading DaemonThreadCount: 0");
        assertThat(run(BeanCases.class, true)).isEqualTo(lines);
    }

    private static List<String> run(Class<?> program, boolean collectsForReal) {
        return ProgramRun.of(1, 1, sim -> {
                    if (collectsForReal) {
                        sim.after(Duration.ofMillis(50), System::gc);
                    }
                    return sim.server("box", program);
                })
                .output();
    }
}
