package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import programs.Mishaps;

class ProcessTest {
    @Test
    void a_missing_main_class_or_method_fails_the_run() {
        assertThat(failureOf("programs.Missing")).contains("main class programs.Missing was not found");
        assertThat(failureOf("programs.Cases")).contains("main class programs.Cases has no method");
    }

    @ParameterizedTest
    @ValueSource(strings = {"handled", "submitted", "async", "forked"})
    void an_assertion_error_in_any_thread_fails_the_run(String where) {
        assertThat(run(where).failure()).contains("AssertionError: invariant");
    }

    @Test
    void an_uncaught_exception_that_wraps_a_retrieved_assertion_error_fails_the_run() {
        assertThat(run("wrapped").failure()).contains("AssertionError: invariant");
    }

    @Test
    void an_assertion_error_that_the_program_retrieves_is_left_to_the_program() {
        assertThat(run("retrieved").output()).hasSize(3).allMatch(line -> line.contains("ExecutionException"));
    }

    @Test
    void another_uncaught_exception_is_a_warning_with_thread_and_line() {
        ProgramRun run = run("exception");
        assertThat(run.failure()).isEmpty();
        assertThat(run.warnings())
                .singleElement()
                .asString()
                .contains("host: ", "thread parser", "NumberFormatException", "Mishaps.java:");
    }

    @Test
    void a_full_heap_is_a_warning_even_if_the_program_handles_the_error() {
        assertThat(run("heap").warnings()).singleElement().asString().contains("ran out of heap", "-Xmx");
    }

    @Test
    void a_native_storage_engine_fails_the_run() {
        assertThat(run("storage").failure()).contains("rocksdbjni", "native I/O", "Mishaps.java:");
        assertThat(ProgramRun.of(
                                1,
                                1,
                                sim -> sim.server("host", Mishaps.class, "storage")
                                        .allowNative("rocksdb"))
                        .failure())
                .contains("allowNative cannot allow it");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "A machine can load a native library only on Linux.")
    void a_native_library_is_read_only_if_it_is_allowed() {
        assertThat(run("library").warnings()).anyMatch(text -> text.contains("libsum.so was not loaded"));
        assertThat(ProgramRun.of(
                                1,
                                1,
                                sim -> sim.server("host", Mishaps.class, "library")
                                        .allowNative("sum"))
                        .warnings())
                .anyMatch(text -> text.contains("/tmp/libsum.so: invalid ELF header"));
    }

    @Test
    void a_program_sees_only_its_own_process() {
        assertThat(run("process").output())
                .containsExactly(
                        "main 1 in main under system",
                        "threads 1, processes 1",
                        "host host",
                        "pipeline: java.io.IOException: Cannot run program \"true\": error=2, No such file or directory",
                        "interrupted true",
                        "alive false");
    }

    private static ProgramRun run(String mishap) {
        return ProgramRun.of(Mishaps.class, mishap);
    }

    private String failureOf(String mainClass) {
        return ProgramRun.of(1, JavaProgram.of(mainClass, getClass().getClassLoader()))
                .failure();
    }
}
