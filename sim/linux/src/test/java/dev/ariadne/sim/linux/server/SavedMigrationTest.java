package dev.ariadne.sim.linux.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.cache.CacheSettings;
import dev.ariadne.sim.cache.DiskCache;
import dev.ariadne.sim.cache.UnusableCacheException;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RealInput;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import migrations.FileReading;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each call of {@link #migrates} stands for a new JVM. {@code LaunchTest} changes each part of a program's key. */
@Tag("live")
@EnabledOnOs(OS.LINUX)
class SavedMigrationTest {
    @TempDir
    Path folder;

    private Path build;
    private int migrations;
    private Runnable duringMigration = () -> {};

    @BeforeEach
    void buildJar() throws IOException {
        build = Files.createDirectories(folder.toRealPath().resolve("target"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, FileReading.class.getName());
        String name = FileReading.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(build.resolve("migrate.jar")), manifest);
                InputStream classFile = FileReading.class.getResourceAsStream("/" + name)) {
            jar.putNextEntry(new JarEntry(name));
            classFile.transferTo(jar);
        }
    }

    @Test
    void unchanged_program_migrates_only_once() throws Exception {
        assertThat(migrates(jar(), "a")).isTrue();
        assertThat(migrates(jar(), "b")).isTrue();
        assertThat(migrates(jar(), "a")).isFalse();
    }

    @Test
    void file_next_to_the_jar_counts_only_if_the_program_has_used_it() throws Exception {
        Path settings = build.resolve("settings");
        assertThat(migrates(jar(), settings.toString())).isTrue();

        write(settings, "one");
        assertThat(migrates(jar(), settings.toString())).as("a new file").isTrue();
        write(settings, "two");
        assertThat(migrates(jar(), settings.toString())).as("an edited file").isTrue();
        write(build.resolve("report"), "one");
        assertThat(migrates(jar(), settings.toString())).as("an unused file").isFalse();
    }

    @Test
    void new_file_in_a_listed_directory_migrates_again() throws Exception {
        Path scripts = Files.createDirectory(build.resolve("scripts"));
        assertThat(migrates(jar(), scripts.toString())).isTrue();
        assertThat(migrates(jar(), scripts.toString())).isFalse();

        write(scripts.resolve("V1.sql"), "one");
        assertThat(migrates(jar(), scripts.toString())).isTrue();
    }

    @Test
    void result_is_not_saved_if_the_program_changes_during_its_migration() throws Exception {
        Path script = write(folder.resolve("V1.sql"), "one");
        duringMigration = () -> write(script, "two");
        assertThat(migrates(jar().withFiles(script), script.toString())).isTrue();

        duringMigration = () -> {};
        write(script, "one");
        assertThat(migrates(jar().withFiles(script), script.toString())).isTrue();
    }

    private JavaProgram jar() {
        return JavaProgram.jar(build.resolve("migrate.jar"));
    }

    private static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Requests the result of a migration, and returns whether the program had to run. */
    private boolean migrates(JavaProgram program, String argument) throws UnusableCacheException {
        DiskCache disk = DiskCache.open(new CacheSettings(folder.resolve("cache"), false, 1 << 20), 0);
        Images images = new Images(new ImageCache(disk));
        MigrationProgram migration = MigrationProgram.of(program, argument);
        Function<Sim, List<Machine>> recipe = sim -> {
            migrations++;
            duringMigration.run();
            migration.run(sim);
            return List.of();
        };
        int before = migrations;
        Simulation test = sim -> images.get(sim, List.of(migration), recipe);
        Sim run = Sim.play(test, 1, Budget.USUAL, new Trace());
        assertThat(run.violation()).isNull();
        assertThat(Simulator.of(run).inputs())
                .as("the files that invalidate saved effects, although the run had no machine yet")
                .extracting(RealInput::path)
                .contains(build.resolve("migrate.jar"));
        return migrations > before;
    }
}
