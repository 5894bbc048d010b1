package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramFilesTest {
    @TempDir
    Path classes;

    @Test
    void runs_share_the_classes_of_equal_loaders_until_a_file_changes() throws IOException {
        ClassLoader first = originInARun();
        assertThat(originInARun()).isSameAs(first);

        Files.writeString(classes.resolve("application.properties"), "version=2");
        assertThat(originInARun()).isNotSameAs(first);
    }

    @Test
    void loader_that_is_created_outside_a_run_is_not_shared() throws IOException {
        try (ProgramFiles files = new ProgramFiles(List.of(classes))) {
            assertThat(TestClasses.origin(files)).isSameAs(files);
        }
    }

    /** Creates a loader as the static initializer of a simulated test would. */
    private ClassLoader originInARun() throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (TestClasses run = TestClasses.of(getClass())) {
            thread.setContextClassLoader(run.loader());
            try (ProgramFiles files = new ProgramFiles(List.of(classes))) {
                return TestClasses.origin(files);
            }
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
