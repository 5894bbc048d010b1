package programs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.Concurrently;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardCopyOption;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;

/** The files of a machine behave like those of a small Linux host. */
@Tag("live")
class LinuxFilesTest {
    private final List<String> seen = new ArrayList<>();

    @SimTest(seeds = 2)
    void another_thread_can_find_the_target_of_a_replacing_copy_missing(Sim sim) {
        sim.holdThreads(Duration.ZERO); // a held reader could miss all copies
        sim.client("one", () -> {
            Path source = Files.writeString(Path.of("source"), "new");
            Path target = Files.writeString(Path.of("target"), "old");
            FutureTask<Path> copies = new FutureTask<>(() -> {
                for (int i = 0; i < 100; i++) {
                    Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
                }
                return target;
            });
            new Thread(copies).start();
            boolean wasMissing = false;
            while (!copies.isDone()) {
                wasMissing |= Files.notExists(target);
            }
            assertThat(wasMissing).isTrue();
            assertThat(Files.readString(copies.get())).isEqualTo("new");
        });
        sim.run();
    }

    @SimTest(seeds = 2)
    void replacing_copy_throws_the_exception_of_the_jdk_if_another_thread_creates_its_target(Sim sim) {
        sim.holdThreads(Duration.ZERO);
        sim.client("one", () -> {
            Path source = Files.writeString(Path.of("source"), "new");
            List<Class<?>> thrown = new CopyOnWriteArrayList<>();
            for (int i = 0; i < 100; i++) {
                Path target = Path.of("target" + i);
                Runnable copy = () -> {
                    try {
                        Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
                    } catch (IOException e) {
                        thrown.add(e.getClass());
                    }
                };
                Concurrently.run(copy::run, copy::run);
            }
            boolean hidesTarget = Runtime.version().feature() >= 22;
            assertThat(thrown).containsOnly(hidesTarget ? FileSystemException.class : FileAlreadyExistsException.class);
        });
        sim.run();
    }

    @SimTest(seeds = 2)
    void replacing_a_target_that_another_thread_has_deleted_fails_only_before_jdk_23(Sim sim) {
        sim.holdThreads(Duration.ZERO);
        sim.client("one", () -> {
            List<String> failed = new CopyOnWriteArrayList<>();
            for (int i = 0; i < 200; i++) {
                Path source = Files.writeString(Path.of("source" + i), "new");
                Path target = Files.writeString(Path.of("target" + i), "old");
                boolean moves = i % 2 == 0;
                Concurrently.run(() -> Files.deleteIfExists(target), () -> {
                    try {
                        if (moves) {
                            Files.move(source, target, StandardCopyOption.REPLACE_EXISTING);
                        } else {
                            Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
                        }
                    } catch (NoSuchFileException e) {
                        failed.add(moves ? "move" : "copy");
                    }
                });
            }
            assertThat(failed)
                    .hasSameElementsAs(Runtime.version().feature() >= 23 ? List.of() : List.of("move", "copy"));
        });
        sim.run();
    }

    @SimTest(seeds = 2)
    void files_of_the_jdk_are_readable_and_have_fixed_attributes(Sim sim) {
        sim.client("one", () -> {
            Path release = Path.of(System.getProperty("java.home"), "release");
            assertThat(Files.readString(release)).contains("JAVA_VERSION");
            try (FileInputStream in = new FileInputStream(release.toFile())) {
                int first = in.read();
                assertThat(in.getChannel().position()).isEqualTo(1);
                assertThat((int) in.getChannel().map(MapMode.READ_ONLY, 0, 1).get())
                        .isEqualTo(first);
            }
            assertThat(Files.getLastModifiedTime(release)).hasToString("2025-12-31T00:00:00Z");
            assertThat(release.getParent().toFile().list()).isSorted();
            assertThrows(AccessDeniedException.class, () -> Files.writeString(release, ""));
            try (FileSystem jar = FileSystems.newFileSystem(release.resolveSibling("lib/jrt-fs.jar"))) {
                assertThat(Files.readString(jar.getPath("META-INF/MANIFEST.MF")))
                        .contains("Manifest-Version");
            }
            Path object =
                    FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base/java/lang/Object.class");
            assertThat(Files.readAllBytes(object)).isNotEmpty();
            assertThat(Files.getLastModifiedTime(object)).hasToString("2025-12-31T00:00:00Z");
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void virtual_files_describe_the_machine_and_stay_off_its_disk(Sim sim) {
        Machine machine = sim.client("one", () -> {
            assertThat(Files.readString(Path.of("/etc/hosts"))).contains("localhost", "10.0.0.2\ttwo");
            assertThat(Files.readString(Path.of("/proc/meminfo"))).contains("4194304 kB");
            assertThat(Files.readString(Path.of("/proc/self/stat")).split(" ")).hasSize(52);
            assertThat(new File("/proc/self").getCanonicalFile().getName()).containsOnlyDigits();
            assertThat(new File("/proc/self/fd").list()).hasSize(3);
            assertThat(Files.readString(Path.of("/proc/mounts"))).contains("ext4");
            try (FileInputStream random = new FileInputStream("/dev/urandom")) {
                assertThat(random.readNBytes(16)).hasSize(16).isNotEqualTo(new byte[16]);
            }
            assertThat(Files.readAllBytes(Files.writeString(Path.of("/dev/null"), "gone")))
                    .isEmpty();
            assertThrows(AccessDeniedException.class, () -> Files.writeString(Path.of("/etc/hosts"), ""));
            new FileOutputStream(FileDescriptor.out).getChannel().write(ByteBuffer.wrap(new byte[] {'a', '\n'}));
        });
        sim.client("two", () -> {});
        machine.onPrint(seen::add);
        sim.run();
        assertThat(seen).containsExactly("a");
        assertThat(machine.list("/")).containsExactly("tmp");
    }

    @SimTest(seeds = 1)
    void a_file_written_by_the_test_hides_the_virtual_file(Sim sim) {
        Machine machine = sim.client("one", () -> {
            assertThat(Files.readString(Path.of("/etc/hosts"))).isEqualTo("mine");
            assertThat(new File("/etc").list()).contains("hosts", "resolv.conf");
        });
        machine.write("/etc/hosts", "mine");
        sim.run();
    }

    @SimTest(seeds = 1)
    void permissions_bind_the_owner(Sim sim) {
        sim.client("one", () -> {
            Path directory = Files.createDirectories(Path.of("/etc/app"));
            Path file = Files.writeString(directory.resolve("a"), "x");
            assertThat(directory.toFile().setReadOnly()).isTrue();
            assertThrows(AccessDeniedException.class, () -> Files.delete(file));
            assertThat(file.toFile().setReadable(false)).isTrue();
            assertThrows(AccessDeniedException.class, () -> Files.readString(file));
            assertThat(directory.toFile().setExecutable(false)).isTrue();
            assertThrows(AccessDeniedException.class, () -> Files.size(file));
        });
        sim.run();
    }

    @SimTest(seeds = 3)
    void a_watch_service_reports_changes_made_by_the_test(Sim sim) {
        Machine machine = sim.client("one", () -> {
            try (WatchService watcher = FileSystems.getDefault().newWatchService()) {
                Path.of("/tmp").register(watcher, ENTRY_CREATE, ENTRY_DELETE);
                while (seen.size() < 2) {
                    WatchKey key = watcher.take();
                    key.pollEvents().forEach(event -> seen.add(event.kind() + " " + event.context()));
                    key.reset();
                }
            }
        });
        sim.after(Duration.ofSeconds(1), () -> machine.write("/tmp/a", "x"));
        sim.after(Duration.ofSeconds(2), () -> machine.delete("/tmp/a"));
        sim.run();
        assertThat(seen).containsExactly("ENTRY_CREATE a", "ENTRY_DELETE a");
    }

    @SimTest(seeds = 3)
    void an_asynchronous_channel_reads_back_its_writes(Sim sim) {
        sim.client("one", () -> {
            try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(Path.of("a"), CREATE, READ, WRITE)) {
                assertThat(channel.write(ByteBuffer.wrap(new byte[] {7}), 3).get())
                        .isEqualTo(1);
                assertThat(channel.read(ByteBuffer.allocate(8), 0).get()).isEqualTo(4);
            }
        });
        sim.run();
    }

    @SimTest(seeds = 8)
    void forced_pages_of_a_large_sparse_file_survive_a_power_failure(Sim sim) {
        Machine machine = sim.server("one", this::storeOrCheck);
        sim.runFor(Duration.ofSeconds(1));
        machine.powerOff();
        machine.start();
        sim.await("the check has run", Duration.ofSeconds(5), () -> seen.size() == 2);
        assertThat(seen).containsExactly("stored", "found 7");
    }

    @SimTest(seeds = 1)
    void a_directory_stream_deletes_its_entries(Sim sim) {
        Machine machine = sim.client("one", () -> {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(Path.of("/data"))) {
                ((SecureDirectoryStream<Path>) entries).deleteFile(Path.of("a"));
            }
        });
        machine.write("/data/a", "x");
        sim.run();
        assertThat(machine.list("/data")).isEmpty();
    }

    @SimTest(seeds = 1)
    void a_directory_stream_follows_its_directory_through_a_rename(Sim sim) {
        Machine machine = sim.client("one", () -> {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(Path.of("/data"))) {
                Files.move(Path.of("/data"), Path.of("/moved"));
                ((SecureDirectoryStream<Path>) entries).deleteFile(Path.of("a"));
            }
        });
        machine.write("/data/a", "x");
        sim.run();
        assertThat(machine.list("/moved")).isEmpty();
    }

    @SimTest(seeds = 1)
    @SuppressWarnings("NullAway") // the null argument is under test
    void renaming_to_null_throws_instead_of_crashing_the_jvm(Sim sim) {
        sim.client(
                "one",
                () -> assertThatThrownBy(() -> new File("a").renameTo(null)).isInstanceOf(NullPointerException.class));
        sim.run();
    }

    @SimTest(seeds = 1)
    void closing_a_standard_stream_affects_only_the_process(Sim sim) {
        sim.client("one", () -> {
            new FileInputStream(FileDescriptor.in).close();
            assertThat(FileDescriptor.in.valid()).isFalse();
        });
        sim.run();
        assertThat(FileDescriptor.in.valid()).isTrue();
    }

    private void storeOrCheck() throws IOException, InterruptedException {
        long far = 100L << 30;
        try (FileChannel channel = FileChannel.open(Path.of("/data"), CREATE, READ, WRITE)) {
            MappedByteBuffer whole = channel.map(MapMode.READ_WRITE, far, 16_384);
            if (!seen.isEmpty()) {
                seen.add("found " + whole.get(5000));
                return;
            }
            MappedByteBuffer part = channel.map(MapMode.READ_WRITE, far + 5000, 10);
            part.put(0, (byte) 7);
            assertThat(whole.get(5000)).isEqualTo((byte) 7);
            whole.slice(4096, 4096).force();
            whole.put(12_000, (byte) 8);
            seen.add("stored");
            Thread.sleep(2_000);
        }
    }

    @SimTest(seeds = 2)
    void exactly_one_thread_claims_a_file_by_moving_it(Sim sim) {
        sim.client("workers", () -> {
            for (int i = 0; i < 100; i++) {
                Path job = Files.writeString(Path.of("job"), "job " + i);
                Path first = Files.writeString(Path.of("first"), "old");
                Path second = Files.writeString(Path.of("second"), "old");
                AtomicInteger claims = new AtomicInteger();
                Concurrently.run(() -> claim(job, first, claims), () -> claim(job, second, claims));
                assertThat(claims).hasValue(1);
            }
        });
        sim.run();
    }

    private static void claim(Path job, Path own, AtomicInteger claims) throws IOException {
        try {
            Files.move(job, own, StandardCopyOption.REPLACE_EXISTING);
            claims.incrementAndGet();
        } catch (NoSuchFileException e) {
            assertThat(job).as("the other thread has the file").doesNotExist();
        }
    }
}
