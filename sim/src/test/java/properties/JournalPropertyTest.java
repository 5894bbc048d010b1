package properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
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
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import searching.Launches;

/** Drives a simulation from a jqwik property, as {@code docs/api.md} shows. */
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
    void notes_survive_a_power_loss(@ForAll @Size(max = 9) List<@AlphaChars String> notes, @ForAll long seed) {
        Simulation simulation = sim -> {
            Machine journal = sim.server("journal", program, notes.toArray(String[]::new));
            journal.readyOnLog("saved");
            sim.awaitReady();
            journal.powerOff();
            assertThat(journal.read("/journal").lines()).isEqualTo(notes);
        };
        Sim run = Sim.play(simulation, seed, Budget.USUAL, new Trace());
        assertThat(run.violation()).isNull();
    }

    @Test
    @Tag("live")
    void jqwik_shrinks_the_input_of_a_failing_simulation() {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(Broken.class))
                .filters(EngineFilter.includeEngines("jqwik"));
        Broken.isLaunched = true;
        try {
            assertThat(Launches.execute(request))
                    .singleElement()
                    .satisfies(result -> assertThat(result.message()).contains("[\"\", \"\", \"\"]"));
        } finally {
            Broken.isLaunched = false;
        }
    }

    @Test
    void the_manual_shows_this_property() throws IOException {
        String page = Files.readString(Path.of("../docs/api.md"));
        int start = page.indexOf("@Property");
        assertThat(Path.of("src/test/java/properties/JournalPropertyTest.java"))
                .content()
                .containsIgnoringWhitespaces(page.substring(start, page.indexOf("```", start)));
    }

    static class Broken {
        static volatile boolean isLaunched;

        @Property(tries = 50, seed = "1")
        void loses_the_third_note(@ForAll @Size(max = 9) List<@AlphaChars String> notes) {
            JournalPropertyTest test = new JournalPropertyTest();
            test.program = isLaunched ? BrokenJournal.class : Journal.class;
            test.notes_survive_a_power_loss(notes, 1);
        }
    }
}
