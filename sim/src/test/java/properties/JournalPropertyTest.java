package properties;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimProperty;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drives a simulation from a jqwik property, as the example for {@code docs/api.md}. */
class JournalPropertyTest {
    /** Appends its arguments to a file, and syncs each one. */
    public static final class Journal {
        public static void main(String[] notes) throws Exception {
            save(notes, Integer.MAX_VALUE);
        }

        static void save(String[] notes, int syncsMax) throws Exception {
            Path file = Files.createFile(Path.of("/journal"));
            sync(file);
            sync(file.getParent());
            for (int i = 0; i < notes.length; i++) {
                Files.writeString(file, notes[i] + "\n", StandardOpenOption.APPEND);
                if (i < syncsMax) {
                    sync(file);
                }
            }
            System.out.println("saved");
            Thread.sleep(Long.MAX_VALUE);
        }

        private static void sync(Path path) throws IOException {
            try (FileChannel channel = FileChannel.open(path)) {
                channel.force(true);
            }
        }
    }

    /** Syncs only the first two notes. */
    public static final class BrokenJournal {
        public static void main(String[] notes) throws Exception {
            Journal.save(notes, 2);
        }
    }

    Class<?> program = Journal.class;

    @Property(tries = 20)
    @SimProperty
    void notes_survive_a_power_loss(Sim sim, @ForAll @Size(max = 9) List<@AlphaChars String> notes) {
        Machine journal = sim.server("journal", program, notes.toArray(String[]::new));
        journal.readyOnLog("saved");
        sim.awaitReady();
        journal.powerOff();
        assertThat(journal.read("/journal").lines()).isEqualTo(notes);
    }

    @Test
    @Tag("live")
    void jqwik_shrinks_the_input_and_the_report_has_its_cause() {
        assertThat(Sample.failure(Broken.class, "loses_the_third_note"))
                .contains("Input:  [[\"\",\"\",\"\"]]", "never synced");
    }

    static class Broken extends Sample {
        @Property(tries = 50, seed = "1")
        @SimProperty
        void loses_the_third_note(Sim sim, @ForAll @Size(max = 9) List<@AlphaChars String> notes) {
            JournalPropertyTest test = new JournalPropertyTest();
            test.program = BrokenJournal.class;
            test.notes_survive_a_power_loss(sim, notes);
        }
    }
}
