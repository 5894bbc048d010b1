package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import programs.Traces;

class StackTraceTest {
    @Test
    void a_stack_trace_reads_as_that_of_a_JVM_that_runs_the_program_alone() {
        List<String> expected = new ArrayList<>(
                List.of("programs.Traces$Early.<clinit>(Traces.java:10)", "programs.Traces.main(Traces.java:18)"));
        expected.addAll(Collections.nCopies(20, "3")); // fail, Method.invoke, main
        expected.addAll(List.of(
                "Exception in thread \"main\" java.lang.IllegalStateException: on purpose",
                "at programs.Traces.fail(Traces.java:14)",
                "at programs.Traces.main(Traces.java:28)"));
        assertThat(ProgramRun.of(Traces.class).output()).map(String::strip).isEqualTo(expected);
    }
}
