package dev.ariadne.sim.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Samples;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@link IoFiles} gives the same results and exceptions as {@code java.io} on real files. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The reference is the real file system of Linux.")
class IoFilesTest {
    private static final List<String> NAMES = List.of("a", "b", "c", "a/x", "a/y", "b/x", "b/../a", ".", "a/..");

    private interface Call {
        Object run() throws IOException;
    }

    private static String result(Call call) {
        try {
            return String.valueOf(call.run());
        } catch (IOException | RuntimeException e) {
            return e.toString();
        }
    }

    @Test
    @Tag("sampled")
    void the_same_calls_have_the_same_results(@TempDir Path directory) throws IOException {
        for (int seed = 1; seed <= Samples.count(100); seed++) {
            Path home = Files.createDirectory(directory.resolve("" + seed));
            World world = new World(1);
            SimDisk disk = new SimDisk(world, 1, DiskTiming.SSD);
            SimFiles.prepare(disk, home.toString());
            IoFiles simulated = new IoFiles(
                    UnsimulatedProcess.files(disk, IoCall::run, home.toString(), world.draws("names"), path -> false));
            Draws draws = Draws.of(seed, "script");
            List<String> story = new ArrayList<>();
            for (int step = 0; step < 60; step++) {
                String path = home + "/" + NAMES.get(draws.nextInt(NAMES.size()));
                String other = home + "/" + NAMES.get(draws.nextInt(NAMES.size()));
                byte[] bytes = new byte[draws.nextInt(100)];
                draws.nextBytes(bytes);
                int kind = draws.nextInt(18);
                String expected = result(() -> real(kind, new File(path), new File(other), bytes));
                story.add(kind + " " + path + " " + other + " → " + expected);
                assertThat(result(() -> simulated(simulated, kind, path, other, bytes)))
                        .as("seed %d%n%s", seed, String.join("\n", story))
                        .isEqualTo(expected);
            }
        }
    }

    private static Object real(int kind, File file, File other, byte[] bytes) throws IOException {
        return switch (kind) {
            case 0 -> file.exists() + " " + file.isFile() + " " + file.isDirectory();
            case 1 -> file.isFile() ? file.length() : 0;
            case 2 -> file.delete();
            case 3 -> file.mkdir();
            case 4 -> file.renameTo(other);
            case 5 -> file.createNewFile();
            case 6 -> file.setLastModified(bytes.length * 1000L) + " " + file.exists();
            case 7 -> file.getCanonicalPath();
            case 8 -> sorted(file.list());
            case 9 -> file.setReadOnly() + " " + file.canRead() + file.canExecute();
            case 10 -> file.setExecutable(bytes.length % 2 == 0, false) + " " + file.canExecute();
            case 11, 12 -> {
                try (FileInputStream in = new FileInputStream(file)) {
                    yield in.available() + " " + in.skip(3) + Arrays.toString(in.readNBytes(50)) + in.read()
                            + in.getChannel().position();
                }
            }
            case 13, 14 -> {
                try (FileOutputStream out = new FileOutputStream(file, kind == 13)) {
                    out.write(bytes);
                    out.write(7);
                    out.getFD().sync();
                    yield out.getChannel().position();
                }
            }
            default -> {
                try (RandomAccessFile random = new RandomAccessFile(file, kind == 15 ? "r" : "rw")) {
                    random.seek(bytes.length);
                    String first = random.read() + " " + random.getFilePointer();
                    random.write(bytes);
                    random.getChannel().position(5);
                    random.setLength(50 + bytes.length);
                    yield first + " " + random.read() + random.getFilePointer() + random.length();
                }
            }
        };
    }

    private static Object simulated(IoFiles files, int kind, String path, String other, byte[] bytes)
            throws IOException {
        int attributes = files.getBooleanAttributes(path);
        return switch (kind) {
            case 0 ->
                (attributes != 0) + " " + ((attributes & IoFiles.REGULAR) != 0) + " "
                        + ((attributes & IoFiles.DIRECTORY) != 0);
            case 1 -> (attributes & IoFiles.REGULAR) != 0 ? files.getLength(path) : 0;
            case 2 -> files.delete(path);
            case 3 -> files.createDirectory(path);
            case 4 -> files.rename(path, other);
            case 5 -> files.createFileExclusively(path);
            case 6 -> files.setLastModifiedTime(path, bytes.length * 1000L) + " " + (attributes != 0);
            case 7 -> files.canonicalize(path);
            case 8 -> sorted(files.list(path));
            case 9 ->
                files.setPermission(path, 2, false, false) + " " + files.checkAccess(path, 4)
                        + files.checkAccess(path, 1);
            case 10 -> files.setPermission(path, 1, bytes.length % 2 == 0, false) + " " + files.checkAccess(path, 1);
            case 11, 12 -> {
                OpenFile in = files.input(path);
                String first = in.available() + " " + in.skip(3);
                byte[] some = new byte[50];
                int count = Math.max(0, in.read(some, 0, 50));
                yield first
                        + Arrays.toString(Arrays.copyOf(some, count))
                        + in.read()
                        + in.channel().position();
            }
            case 13, 14 -> {
                OpenFile out = files.output(path, kind == 13);
                out.write(bytes, 0, bytes.length);
                out.write(7);
                out.sync();
                yield out.channel().position();
            }
            default -> {
                OpenFile random = files.random(path, kind == 15 ? "r" : "rw");
                random.seek(bytes.length);
                String first = random.read() + " " + random.position();
                random.write(bytes, 0, bytes.length);
                random.channel().position(5);
                random.setLength(50 + bytes.length);
                yield first + " " + random.read() + random.position() + random.length();
            }
        };
    }

    private static Object sorted(String[] names) {
        return names == null ? "none" : Arrays.stream(names).sorted().toList();
    }
}
