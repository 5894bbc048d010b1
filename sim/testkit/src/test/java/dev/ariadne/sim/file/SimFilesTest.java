package dev.ariadne.sim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.disk.DiskRules;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Cursor;
import dev.ariadne.sim.world.World;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;

/** Tests a machine's files, including their state after a power loss. */
class SimFilesTest {
    private static final Path F = Path.of("f");

    private final World world = new World(1);
    private final SimDisk disk = new SimDisk(world, 1, DiskTiming.SSD);
    private final Cursor cursor = new Cursor();
    private SimFiles files;
    private SimFileSystemProvider provider;

    @BeforeEach
    void boot() throws IOException {
        disk.detach();
        disk.follow(DiskRules.JOURNALED);
        SimFiles.prepare(disk, "/srv/app");
        disk.attach(cursor, world.draws("latency"));
        files = UnsimulatedProcess.files(
                disk, this::call, "/srv/app", world.draws("names"), path -> path.startsWith("/proc"));
        provider = new SimFileSystemProvider(files, FileSystems.getDefault().provider());
    }

    /** Runs the call and then waits for the disk, as a simulated thread does. */
    private <T> T call(IoCall<T> call) throws IOException {
        cursor.open(world.now(), world.now());
        try {
            return call.run();
        } finally {
            world.runUntil(cursor.close().end());
        }
    }

    private void losePower() throws IOException {
        disk.crash(world.now(), Crash.POWER_FAILURE, world.draws("crash"));
        boot();
    }

    private void write(Path path, String text, StandardOpenOption... options) throws IOException {
        try (FileChannel channel = provider.newFileChannel(path, Set.of(options))) {
            channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
            channel.force(true);
        }
    }

    private String read(Path path) throws IOException {
        return new String(provider.newInputStream(path).readAllBytes(), StandardCharsets.US_ASCII);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test uses the host's paths as those of a machine.")
    void synced_file_and_its_directory_survive_a_power_loss() throws IOException {
        provider.createDirectory(Path.of("data"));
        write(Path.of("/srv/app/data/f"), "x", StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        losePower();
        assertThat(read(Path.of("data/f"))).isEqualTo("x");
    }

    @Test
    void crash_during_a_replacing_move_may_leave_no_target_file() throws IOException {
        write(F, "old", StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        write(Path.of("new"), "new", StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        long start = world.now();
        cursor.open(start, start);
        SimFiles direct = UnsimulatedProcess.files(disk, IoCall::run, "/srv/app", world.draws("names"), path -> false);
        new Moves(direct).move("new", "f", StandardCopyOption.REPLACE_EXISTING);
        long end = cursor.close().end();
        SimDisk between = disk.fork();
        between.crash(end - 1, Crash.PROCESS_KILL, world.draws("none"));
        assertThat(between.tree("/srv/app").list(".")).containsExactly("new");
        disk.crash(start, Crash.PROCESS_KILL, world.draws("none"));
        boot();
        provider.move(Path.of("new"), F, StandardCopyOption.ATOMIC_MOVE);
        assertThat(read(F)).isEqualTo("new");
    }

    @Test
    void stream_and_its_channel_share_their_position_and_close_together() throws IOException {
        IoFiles io = new IoFiles(files);
        OpenFile out = io.output("f", false);
        out.write(new byte[10], 0, 10);
        assertThat(out.channel().position()).isEqualTo(10);
        out.channel().position(3);
        out.write('x');
        assertThat(out.position()).isEqualTo(4);
        out.channel().close();
        assertThatIOException().isThrownBy(() -> out.write(1)).withMessage("Stream Closed");
        assertThatExceptionOfType(FileNotFoundException.class)
                .isThrownBy(() -> io.input("g"))
                .withMessage("g (No such file or directory)");
    }

    @Test
    void streams_complete_short_writes() throws IOException {
        disk.faults().shorten(DiskCall.WRITE, 0, Long.MAX_VALUE, 3, false);
        OpenFile out = new IoFiles(files).output("f", false);
        out.write("0123456789".getBytes(StandardCharsets.US_ASCII), 0, 10);
        assertThat(read(F)).isEqualTo("0123456789");
    }

    @Test
    void full_disk_gives_the_linux_error_message() throws IOException {
        write(F, "x", StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        disk.faults().fill(0, Long.MAX_VALUE, 0);
        assertThatIOException()
                .isThrownBy(() -> write(F, "xyz", StandardOpenOption.APPEND))
                .withMessage("No space left on device");
        assertThat(provider.getFileStore(F).getUsableSpace()).isZero();
    }

    @Test
    void interrupt_closes_the_channel() throws IOException {
        FileChannel channel = provider.newFileChannel(F, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        Thread.currentThread().interrupt();
        assertThatExceptionOfType(ClosedByInterruptException.class)
                .isThrownBy(() -> channel.write(ByteBuffer.allocate(1)));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void mapped_data_is_durable_after_force() throws IOException {
        FileChannel channel = provider.newFileChannel(
                F, Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        MappedByteBuffer map = channel.map(MapMode.READ_WRITE, 0, 10_000);
        channel.close();
        map.put(9_000, (byte) 'x');
        files.forced(map);
        map.put(9_001, (byte) 'y');
        losePower();
        assertThat(read(F)).hasSize(10_000).endsWith("x" + "\0".repeat(999));
    }

    @Test
    void overlapping_locks_are_rejected() throws IOException {
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileChannel first = provider.newFileChannel(F, options);
        FileChannel second = provider.newFileChannel(F, options);
        first.lock();
        assertThatExceptionOfType(OverlappingFileLockException.class).isThrownBy(second::tryLock);
        first.close();
        assertThat(second.tryLock().isValid()).isTrue();
    }

    @Test
    @EnabledForJreRange(min = JRE.JAVA_21)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test reads a real file in /proc.")
    void copy_of_an_unreadable_file_keeps_the_target() throws IOException {
        Path target = Path.of("target");
        provider.copy(Path.of("/proc/version"), target);
        provider.copy(target, F);
        provider.setAttribute(F, "posix:permissions", Set.of());
        assertThatExceptionOfType(AccessDeniedException.class)
                .isThrownBy(() -> provider.copy(F, target, StandardCopyOption.REPLACE_EXISTING));
        assertThat(read(target)).contains("Linux");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test reads a real file in /proc.")
    void real_files_are_read_only() throws IOException {
        Path real = Path.of("/proc/version");
        assertThat(read(real)).contains("Linux");
        provider.copy(real, F);
        assertThat(read(F)).contains("Linux");
        assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> provider.delete(real));
        assertThatExceptionOfType(NoSuchFileException.class).isThrownBy(() -> read(Path.of("/etc/passwd")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test uses the host's paths as those of a machine.")
    void temporary_files_are_named_by_the_seed() throws IOException {
        Path directory = Path.of(SimFiles.TEMPORARY);
        Path first = files.createTemporaryFile(directory, "a", ".tmp");
        Path second = files.createTemporaryFile(directory, "a", ".tmp");
        assertThat(first.toString()).matches("/tmp/a\\d+\\.tmp").isNotEqualTo(second.toString());
        boot(); // generates the same names again
        assertThat(files.createTemporaryFile(directory, "a", ".tmp")).isNotIn(first, second);
    }

    @Test
    void a_log_extended_by_a_byte_far_ahead_is_cheap_to_append_to() throws IOException {
        FileChannel log = provider.newFileChannel(F, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        ByteBuffer one = ByteBuffer.allocate(1);
        for (int i = 0; i < 20_000; i++) {
            if (i % 5_000 == 0) {
                log.write(one.clear(), (i / 5_000 + 1) * (64L << 20) - 1);
            }
            log.write(ByteBuffer.allocate(100));
            if (i % 10 == 0) {
                log.force(false);
            }
        }
        losePower();
        assertThat(new IoFiles(files).getLength("f")).isEqualTo(256L << 20);
    }
}
