package dev.ariadne.sim.linux.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.sim.cache.CacheSettings;
import dev.ariadne.sim.cache.DiskCache;
import dev.ariadne.sim.cache.UnusableCacheException;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each {@link Images} of these tests stands for a new JVM. */
@Tag("live")
@Tag("rotated")
class ImagesTest {
    @TempDir
    Path folder;

    private Path program;
    private Path template;
    private long limitBytes = 1 << 20;
    private final AtomicInteger preparations = new AtomicInteger();

    private record Run(String output, String hash) {}

    @BeforeEach
    void installProgram() throws IOException {
        assumeTrue(Boolean.getBoolean("servers.required")
                || Linux.whyUnavailable("sh").isEmpty());
        program = Files.createDirectories(folder.resolve("product/bin")).resolve("init");
        template = Files.writeString(folder.resolve("product/template"), "one");
        Files.writeString(
                program,
                "#!/bin/sh\nmkdir /data; cd /data; seq 9999 >big; ln -s big link; cat " + template + "* >small");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void filled_cache_gives_the_same_run_without_a_preparation() throws Exception {
        Run first = run("key");
        Files.setLastModifiedTime(template, FileTime.fromMillis(0));

        assertThat(first.output).contains("one", "9999");
        assertThat(run("key")).isEqualTo(first);
        assertThat(preparations).hasValue(1);
    }

    @Test
    void changed_or_added_installed_file_invalidates_the_dependent_images() throws Exception {
        run("key");
        Files.writeString(template, "two");
        assertThat(run("key").output).contains("two");
        Files.writeString(template.resolveSibling("template2"), " and three");
        assertThat(run("key").output).contains("two and three");
    }

    @Test
    void other_keys_and_keys_with_arbitrary_objects_are_prepared_again() throws Exception {
        Object migration = new Object();
        for (Object key : List.of(List.of("a", "b"), List.of("a, b"), migration, migration)) {
            run(key);
        }
        assertThat(preparations).hasValue(4);
    }

    @Test
    void missing_truncated_and_corrupt_entries_are_replaced() throws Exception {
        Run first = run("key");
        Path largest;
        try (Stream<Path> files = Files.walk(folder.resolve("cache"))) {
            largest = files.max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(largest);

        Files.delete(largest);
        assertThat(run("key")).isEqualTo(first);
        Files.write(largest, Arrays.copyOf(bytes, bytes.length / 2));
        assertThat(run("key")).isEqualTo(first);
        bytes[bytes.length / 2]++;
        Files.write(largest, bytes);
        assertThat(run("key")).isEqualTo(first);
        assertThat(preparations).hasValue(4);

        assertThat(run("key")).isEqualTo(first);
        assertThat(preparations).hasValue(4);
    }

    @Test
    void full_or_disabled_cache_gives_the_same_run() throws Exception {
        limitBytes = 30_000;
        assertThat(run("key")).isEqualTo(run("key")).isEqualTo(run(new Images(new ImageCache(null)), "key"));
        assertThat(preparations).hasValue(3);
    }

    private Run run(Object key) throws UnusableCacheException {
        DiskCache disk = DiskCache.open(new CacheSettings(folder.resolve("cache"), false, limitBytes), 0);
        return run(new Images(new ImageCache(disk)), key);
    }

    /** Prints the files of an image whose recipe starts from another image. */
    private Run run(Images images, Object key) {
        Function<Sim, List<Machine>> initialize = sim -> List.of(finish(sim, List.of(), program.toString()));
        Function<Sim, List<Machine>> change = sim -> {
            preparations.incrementAndGet();
            return List.of(finish(sim, images.get(sim, List.of("init"), initialize), "chmod", "600", "/data/big"));
        };
        StringBuilder output = new StringBuilder();
        Simulation print = sim -> output.append(finish(
                        sim,
                        images.get(sim, List.of(key), change),
                        "sh",
                        "-c",
                        "tail -n 1 /data/*; ls --full-time /data")
                .log());
        Sim run = Sim.play(print, 1, Budget.USUAL, new Trace());
        assertThat(run.violation()).isNull();
        return new Run(output.toString(), run.world().trace().hashText());
    }

    private static Machine finish(Sim sim, List<DiskImage> data, String command, String... arguments) {
        Machine machine = sim.server("box", Linux.program(command), arguments);
        data.forEach(image -> image.installOn(machine));
        sim.await("the exit", Duration.ofMinutes(1), () -> machine.exitStatus().isPresent());
        return machine;
    }
}
