package dev.ariadne.sim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.ariadne.sim.Samples;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a machine's file system provider gives the same results and exceptions as the real provider. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The reference is the real file system of Linux.")
class SameAsRealTest {
    private static final FileSystemProvider REAL = FileSystems.getDefault().provider();
    private static final List<String> NAMES =
            List.of("a", "b", "c", "a/x", "a/y", "b/x", "c/x", "a/x/z", "b/../a", "a/..", ".", "b/x/../y");

    private static final List<AccessMode> MODES = List.of(AccessMode.READ, AccessMode.WRITE, AccessMode.EXECUTE);

    /** A call that is made on both providers. */
    private interface Call {
        Object on(Side side) throws IOException;
    }

    /** One of the two providers, with its open files. */
    private static final class Side {
        final FileSystemProvider provider;
        final SimFiles files;
        final List<FileChannel> channels = new ArrayList<>();

        /** @param files null for the real provider */
        Side(SimFiles files) {
            this.files = files;
            provider = files == null ? REAL : new SimFileSystemProvider(files, REAL);
        }

        Path realPath(Path path) throws IOException {
            return files == null ? path.toRealPath() : files.toRealPath(path);
        }

        FileChannel create(Path path, int size) throws IOException {
            FileChannel channel = provider.newFileChannel(
                    path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
            channel.write(ByteBuffer.allocate(size), 0);
            return channel;
        }

        FileChannel channel(int index) throws IOException {
            return channels.get(index);
        }

        String result(Call call) {
            try {
                return String.valueOf(call.on(this));
            } catch (IOException | RuntimeException e) {
                String failure = e.toString();
                return failure.contains("Too many levels of symbolic links") ? "endless" : failure;
            }
        }
    }

    @Test
    // If a call is invalid for several reasons, later JDKs may report a different one.
    @EnabledForJreRange(max = JRE.JAVA_21)
    @Tag("sampled")
    void the_same_calls_have_the_same_results(@TempDir Path directory) throws IOException {
        for (int seed = 1; seed <= Samples.count(100); seed++) {
            Path home = Files.createDirectories(directory.resolve(seed + "/links/may/lead/out/of/home"));
            Side real = new Side(null);
            Side simulated = new Side(machine(home));
            Draws draws = Draws.of(seed, "script");
            List<String> story = new ArrayList<>();
            for (int step = 0; step < 80; step++) {
                Named call = draw(draws, home, real.channels.size());
                String expected = real.result(call.call);
                story.add(call.name + " → " + expected);
                assertThat(simulated.result(call.call))
                        .as("seed %d%n%s", seed, String.join("\n", story))
                        .isEqualTo(expected);
            }
            for (FileChannel channel : real.channels) {
                channel.close();
            }
        }
    }

    @Test
    void path_below_a_regular_file_gives_the_same_errors(@TempDir Path home) throws IOException {
        Path file = home.resolve("file");
        Path below = file.resolve("below");
        assertSameResult(home, side -> {
            side.provider.newOutputStream(file).close();
            List<Call> calls = List.of(
                    any -> side.provider.readAttributes(below, BasicFileAttributes.class),
                    any -> side.provider.readAttributes(below, "posix:*"),
                    any -> side.provider.isSameFile(below, file),
                    any -> side.provider.newFileChannel(below, Set.of()),
                    any -> {
                        side.provider.checkAccess(below);
                        return "";
                    },
                    any -> {
                        side.provider.copy(below, home.resolve("copy"));
                        return "";
                    },
                    any -> {
                        side.provider.move(below, home.resolve("moved"));
                        return "";
                    });
            return calls.stream().map(side::result).toList();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void interrupted_transfer_closes_the_same_channels(boolean isTo, @TempDir Path home) throws IOException {
        assertSameResult(home, side -> {
            try (FileChannel source = side.create(home.resolve("source"), 100);
                    FileChannel target = side.create(home.resolve("target"), 0)) {
                Thread.currentThread().interrupt();
                String result = side.result(
                        any -> isTo ? source.transferTo(0, 100, target) : target.transferFrom(source, 0, 100));
                return List.of(result, Thread.interrupted(), source.isOpen(), target.isOpen());
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 10", "500, 10"})
    void transfer_from_a_failing_source_has_the_same_result(long position, int readable, @TempDir Path home)
            throws IOException {
        assertSameResult(home, side -> {
            @SuppressWarnings(
                    "InputStreamSlowMultibyteRead") // the inherited method returns the bytes before the failure
            InputStream failing = new InputStream() {
                private int left = readable;

                @Override
                public int read() throws IOException {
                    if (left-- <= 0) {
                        throw new IOException("source failed");
                    }
                    return 1;
                }
            };
            try (FileChannel target = side.create(home.resolve("target"), 0)) {
                return target.transferFrom(Channels.newChannel(failing), position, 100) + " " + target.size();
            }
        });
    }

    @Test
    void misaligned_direct_write_has_the_same_result(@TempDir Path home) throws Exception {
        Object direct = Class.forName("com.sun.nio.file.ExtendedOpenOption")
                .getField("DIRECT")
                .get(null);
        Set<OpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, (OpenOption) direct);
        Call write = side -> {
            try (FileChannel channel = side.provider.newFileChannel(home.resolve("file"), options)) {
                return channel.write(
                        ByteBuffer.allocateDirect(3 * 4096).alignedSlice(4096).position(1));
            }
        };
        assumeThat(new Side(null).result(write))
                .as("the temporary directory supports direct I/O with the block size of a machine")
                .contains("(4096)");
        assertSameResult(home, write);
    }

    private static void assertSameResult(Path home, Call call) throws IOException {
        assertThat(new Side(machine(home)).result(call)).isEqualTo(new Side(null).result(call));
    }

    private static SimFiles machine(Path home) throws IOException {
        World world = new World(1);
        SimDisk disk = new SimDisk(world, 1, DiskTiming.SSD);
        disk.tellTime(() -> 1);
        SimFiles.prepare(disk, home.toString());
        return UnsimulatedProcess.files(disk, IoCall::run, home.toString(), world.draws("names"), path -> false);
    }

    private record Named(String name, Call call) {}

    private static Named draw(Draws draws, Path home, int channels) {
        return channels > 0 && draws.nextInt(5) > 1
                ? onChannel(draws, draws.nextInt(channels), draws.nextInt(channels))
                : onNames(draws, path(draws, home), path(draws, home), home);
    }

    private static Path path(Draws draws, Path home) {
        return home.resolve(NAMES.get(draws.nextInt(NAMES.size())));
    }

    private static Named onNames(Draws draws, Path path, Path other, Path home) {
        String names = home.relativize(path) + " " + home.relativize(other);
        LinkOption[] links = draws.nextInt(3) == 0 ? new LinkOption[] {LinkOption.NOFOLLOW_LINKS} : new LinkOption[0];
        CopyOption[] options = draws.nextBoolean()
                ? new CopyOption[] {StandardCopyOption.REPLACE_EXISTING}
                : draws.nextBoolean() ? new CopyOption[] {StandardCopyOption.ATOMIC_MOVE} : new CopyOption[0];
        Path target = draws.nextBoolean() ? other : Path.of("x");
        long millis = draws.nextInt(1_000_000);
        AccessMode mode = MODES.get(draws.nextInt(3));
        Set<OpenOption> how = new LinkedHashSet<>();
        for (StandardOpenOption option : StandardOpenOption.values()) {
            if (draws.nextInt(option == StandardOpenOption.CREATE ? 2 : 4) == 0) {
                how.add(option);
            }
        }
        return switch (draws.nextInt(16)) {
            case 0 ->
                new Named("mkdir " + names, side -> {
                    side.provider.createDirectory(path);
                    return "";
                });
            case 1 -> new Named("delete " + names, side -> side.provider.deleteIfExists(path));
            case 2 ->
                new Named("move " + names + List.of(options), side -> {
                    side.provider.move(path, other, options);
                    return "";
                });
            case 3 ->
                new Named("copy " + names + List.of(options), side -> {
                    side.provider.copy(path, other, options);
                    return "";
                });
            case 4 ->
                new Named("list " + names, side -> {
                    Set<String> found = new TreeSet<>();
                    try (DirectoryStream<Path> stream = side.provider.newDirectoryStream(path, each -> true)) {
                        stream.forEach(each -> found.add(each.toString()));
                    }
                    return found;
                });
            case 5 ->
                new Named("attributes " + names + links.length, side -> {
                    PosixFileAttributes found = side.provider.readAttributes(path, PosixFileAttributes.class, links);
                    return found.isDirectory() + " " + found.isRegularFile() + " " + found.isSymbolicLink() + " "
                            + (found.isDirectory() ? 0 : found.size())
                            + PosixFilePermissions.toString(found.permissions());
                });
            case 6 ->
                new Named("link " + names, side -> {
                    side.provider.createLink(path, other);
                    return "";
                });
            case 7 ->
                new Named("symlink " + names + " " + target, side -> {
                    side.provider.createSymbolicLink(path, target);
                    return side.provider.readSymbolicLink(path);
                });
            case 8 -> new Named("same " + names, side -> side.provider.isSameFile(path, other));
            case 9 ->
                new Named("touch " + names, side -> {
                    side.provider.setAttribute(path, "lastModifiedTime", FileTime.fromMillis(millis));
                    return side.provider.readAttributes(path, "lastModifiedTime,isDirectory");
                });
            case 10 ->
                new Named("access " + names + mode, side -> {
                    side.provider.checkAccess(path, mode);
                    return "";
                });
            case 11 -> new Named("real path " + names, side -> side.realPath(path));
            default ->
                new Named("open " + names + how, side -> {
                    FileChannel opened = side.provider.newFileChannel(path, how);
                    if (side.provider
                            .readAttributes(path, BasicFileAttributes.class)
                            .isDirectory()) {
                        opened.force(true);
                        opened.read(ByteBuffer.allocate(1));
                    }
                    side.channels.add(opened);
                    return opened.position();
                });
        };
    }

    private static Named onChannel(Draws draws, int index, int another) {
        int position = draws.nextInt(3000);
        int length = draws.nextInt(1000);
        byte[] bytes = new byte[length];
        draws.nextBytes(bytes);
        String name = index + " " + position + " " + length + " " + another;
        return switch (draws.nextInt(15)) {
            case 0 ->
                new Named("read " + name, side -> {
                    ByteBuffer into = ByteBuffer.allocate(length);
                    return side.channel(index).read(into) + text(into);
                });
            case 1 ->
                new Named("read at " + name, side -> {
                    ByteBuffer into = ByteBuffer.allocate(length);
                    return side.channel(index).read(into, position) + text(into);
                });
            case 2, 3 -> new Named("write " + name, side -> side.channel(index).write(ByteBuffer.wrap(bytes)));
            case 4 ->
                new Named("write at " + name, side -> side.channel(index).write(ByteBuffer.wrap(bytes), position));
            case 5 ->
                new Named("gather " + name, side -> {
                    ByteBuffer[] from = {ByteBuffer.wrap(bytes), ByteBuffer.allocate(3), ByteBuffer.wrap(bytes)};
                    return side.channel(index).write(from) + " " + from[0].remaining() + from[2].remaining();
                });
            case 6 ->
                new Named("scatter " + name, side -> {
                    ByteBuffer[] into = {ByteBuffer.allocate(7), ByteBuffer.allocate(length)};
                    return side.channel(index).read(into) + text(into[0]) + text(into[1]);
                });
            case 7 ->
                new Named(
                        "truncate " + name,
                        side -> side.channel(index).truncate(position).position());
            case 8 ->
                new Named(
                        "position " + name,
                        side -> side.channel(index).position(position).position());
            case 9 ->
                new Named("size " + name, side -> {
                    side.channel(index).force(false);
                    return side.channel(index).size() + " "
                            + side.channel(index).position();
                });
            case 10 ->
                new Named(
                        "transfer to " + name,
                        side -> side.channel(index).transferTo(position, length, side.channel(another)));
            case 11 ->
                new Named(
                        "transfer from " + name,
                        side -> side.channel(index).transferFrom(side.channel(another), position, length));
            case 12 ->
                new Named(
                        "lock " + name,
                        side -> side.channel(index)
                                .tryLock(position, length + 1, false)
                                .isValid());
            case 13 ->
                new Named("map " + name, side -> {
                    MappedByteBuffer map = side.channel(index).map(MapMode.READ_WRITE, position, length);
                    map.put(bytes, 0, length / 2);
                    side.channel(index).force(true);
                    return text(map.position(length));
                });
            default ->
                new Named("close " + name, side -> {
                    side.channel(index).close();
                    return "";
                });
        };
    }

    private static String text(ByteBuffer filled) {
        ByteBuffer bytes = filled.duplicate().flip();
        return " " + bytes.remaining() + " "
                + StandardCharsets.ISO_8859_1.decode(bytes).toString().hashCode();
    }
}
