package dev.ariadne.scenarios.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An in-memory file system (tmpfs) for one node, small enough to fill. Requires permission to mount. */
final class SmallDisk {
    /** Enough to hold a node's log and snapshots for a while. */
    private static final int MEGABYTES = 256;

    private static final int PIECE_BYTES = 64 << 10;

    private static final long COMMAND_SECONDS_MAX = 10;

    /** The file that fills the disk. A node ignores files whose names begin with a dot. */
    private static final String FILLER = ".filler";

    private final Path directory;

    /**
     * Mounts the file system on a directory.
     *
     * @throws IOException with a one-line reason if mounting is not possible
     */
    SmallDisk(Path directory) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory);
        run("mount", "-t", "tmpfs", "-o", "size=" + MEGABYTES + "m,mode=700", "tmpfs", directory.toString());
    }

    /** Writes until the disk is full. */
    void fill() throws IOException {
        byte[] piece = new byte[PIECE_BYTES];
        try (OutputStream out = Files.newOutputStream(directory.resolve(FILLER))) {
            for (long written = 0; written <= (long) MEGABYTES << 20; written += piece.length) {
                out.write(piece);
            }
        } catch (IOException full) {
            if (Files.getFileStore(directory).getUsableSpace() < PIECE_BYTES) { // the error text varies by system
                return;
            }
            throw full;
        }
        throw new IOException(directory + " accepts more data than its capacity");
    }

    /** Frees the space that {@link #fill} used. */
    void drain() throws IOException {
        Files.deleteIfExists(directory.resolve(FILLER));
    }

    /**
     * Unmounts the file system, which must no longer be in use.
     *
     * @param copy a directory to which the files are copied first, or null to discard them
     */
    void close(@Nullable Path copy) throws IOException {
        if (copy != null) {
            drain();
            Files.createDirectories(copy);
            for (Path file : MoreFiles.listFiles(directory)) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        try {
            run("umount", directory.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (!process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(String.join(" ", command) + " did not exit");
        }
        if (process.exitValue() != 0) {
            throw new IOException(said.lines().findFirst().orElse(command[0] + " failed"));
        }
    }
}
