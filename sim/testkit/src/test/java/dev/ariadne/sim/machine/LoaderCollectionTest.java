package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import programs.LoaderUser;
import programs.MappingHolder;

/** Checks that nothing in the JVM retains a class loader that the simulator no longer uses. */
@Tag("live")
public class LoaderCollectionTest {
    private static final List<ClassLoader> REPORTED = new ArrayList<>();

    private static final List<WeakReference<Object>> OBJECTS = new ArrayList<>();

    /** Called by {@link LoaderUser}, which shares this class with the test. */
    public static void report(ClassLoader loader, Object object) {
        OBJECTS.add(new WeakReference<>(object));
        REPORTED.add(loader);
    }

    @Test
    void loaders_that_cannot_be_reused_are_collected() throws Exception {
        // Because the program has its own parent loader, it gets no classes that another test has used and may still
        // refer to.
        try (URLClassLoader programs = new URLClassLoader(new URL[0], getClass().getClassLoader())) {
            assertCollected(runTwice(programs, "generate"));
        }
    }

    @Test
    void reusable_loaders_are_collected_with_the_program_files() throws Exception {
        assertCollected(runTwiceFromFiles());
    }

    @Test
    void a_finished_run_does_not_retain_the_objects_of_its_processes() throws Exception {
        Sim sim = play(getClass().getClassLoader());
        REPORTED.clear();
        assertThat(OBJECTS).hasSize(2);
        try {
            assertCollected(OBJECTS);
        } finally {
            Reference.reachabilityFence(sim);
        }
    }

    /** The cleaner of a mapping is a root for the garbage collector. If it retained its run, a batch of Kafka seeds would exhaust the heap. */
    @Test
    void a_mapped_file_does_not_retain_its_run() throws Exception {
        assertCollected(List.of(runWithMapping()));
    }

    private static WeakReference<Object> runWithMapping() {
        Sim sim = Plays.pass(1, run -> {
            Machine machine = run.server("one", MappingHolder.class);
            machine.write("/data", "x");
            run.runFor(Duration.ofSeconds(1));
            assertThat(machine.isUp()).isTrue();
        });
        return new WeakReference<>(sim.world());
    }

    private static List<WeakReference<ClassLoader>> runTwiceFromFiles() throws Exception {
        Path classes = Path.of(LoaderUser.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (ProgramFiles files = new ProgramFiles(List.of(classes))) {
            return runTwice(files);
        }
    }

    private static Sim play(ClassLoader programs, String... arguments) {
        OBJECTS.clear();
        return Plays.pass(1, run -> {
            Machine machine = run.server("one", JavaProgram.of(LoaderUser.class.getName(), programs), arguments);
            run.runFor(Duration.ofSeconds(1));
            machine.kill();
            machine.start();
            run.runFor(Duration.ofSeconds(1));
        });
    }

    private static List<WeakReference<ClassLoader>> runTwice(ClassLoader programs, String... arguments) {
        Sim sim = play(programs, arguments);
        List<WeakReference<ClassLoader>> loaders =
                REPORTED.stream().map(WeakReference::new).toList();
        REPORTED.clear();
        assertThat(loaders).as("%s", sim.warnings()).hasSize(2);
        return loaders;
    }

    private static <T> void assertCollected(List<WeakReference<T>> references) throws Exception {
        for (int i = 0; i < 10 && references.stream().anyMatch(reference -> !reference.refersTo(null)); i++) {
            // A collection stops all threads. Exiting threads and cleaners need time to release their references.
            Thread.sleep(100L * i);
            System.gc();
        }
        assertThat(references).allMatch(reference -> reference.refersTo(null));
    }
}
