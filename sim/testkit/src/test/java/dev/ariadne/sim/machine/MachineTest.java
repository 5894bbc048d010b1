package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.ProgramRun;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.junit.jupiter.api.Test;
import programs.Basics;
import programs.Everywhere;
import programs.FileUser;
import programs.Hashes;
import programs.Interfaces;
import programs.Ticker;

class MachineTest {
    @Test
    void multithreaded_program_is_deterministic() {
        assertThat(repeatedOutput(Basics.class)).isNotEmpty();
    }

    @Test
    void test_can_write_and_read_the_files_of_a_machine() {
        Plays.pass(1, s -> {
            Machine machine = s.server("one", Ticker.class);
            machine.write("/data/a/b", "text");
            assertThat(machine.read("/data/a/b")).isEqualTo("text");
            assertThat(machine.readBytes("/data/a/b")).hasSize(4);
            assertThat(machine.list("/data")).containsExactly("a");
            machine.delete("/data");
            machine.delete("/data");
            assertThatThrownBy(() -> machine.read("/data/a/b")).hasRootCauseInstanceOf(NoSuchFileException.class);
        });
    }

    @Test
    void program_can_use_all_file_apis() {
        assertThat(ProgramRun.of(FileUser.class).output()).anyMatch(line -> line.endsWith("hello/Wo!\0?"));
    }

    /** Libraries rely on this. For example, Clojure does not load otherwise. */
    @Test
    void system_properties_remain_strings() {
        ProgramRun.of(Hashes.class);
        assertThat(System.getProperties().values()).allMatch(String.class::isInstance);
    }

    @Test
    void identity_hashes_do_not_depend_on_earlier_use_of_the_objects() {
        assertThat(repeatedOutput(Hashes.class)).isNotEmpty();
    }

    @Test
    void interface_fields_are_reinitialized_in_every_run() {
        assertThat(repeatedOutput(Interfaces.class)).anyMatch(line -> line.contains("[lines, kept] 42"));
    }

    @Test
    void global_jvm_settings_are_per_process() {
        assertThat(repeatedOutput(Everywhere.class)).anyMatch(line -> line.contains("handler false"));
    }

    /** Runs a program in two runs that must be equal, and returns its output. */
    private static List<String> repeatedOutput(Class<?> program) {
        ProgramRun first = ProgramRun.of(program);
        ProgramRun again = ProgramRun.of(program);
        assertThat(again.output()).isEqualTo(first.output());
        assertThat(again.hash()).isEqualTo(first.hash());
        return first.output();
    }
}
