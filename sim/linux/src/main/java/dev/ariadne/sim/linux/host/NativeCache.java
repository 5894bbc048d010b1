package dev.ariadne.sim.linux.host;

import static dev.ariadne.sim.linux.host.ServerException.unavailable;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ariadne.sim.cache.CacheFolder;
import dev.ariadne.sim.cache.UnusableCacheException;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * A folder of compiled files. These files are executed, possibly by root, so the cache rejects a folder that another user can write to. It
 * replaces a file that is corrupted or that another user can write to.
 */
final class NativeCache {
    /** The system property that overrides the folder. */
    static final String PROPERTY = SimOption.SERVERS_CACHE.property;

    /** Writes a compiled file. */
    interface Compilation {
        void writeTo(Path file) throws IOException;
    }

    private final Path folder;

    private NativeCache(Path folder) {
        this.folder = folder;
    }

    /** Opens the folder that the system property names, or else the first default folder that is usable. */
    static NativeCache open() throws IOException {
        String configured = SimOption.SERVERS_CACHE.value().orElse("");
        if (!configured.isEmpty()) {
            return open(List.of(Path.of(configured).toAbsolutePath()));
        }
        return open(defaultFolders(
                Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), ""), System.getProperty("user.home")));
    }

    /** The XDG specification ignores an empty or relative path. In a container, the user may have no home folder. */
    static List<Path> defaultFolders(String xdgCacheHome, String home) throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"), "ariadne-cache-" + CacheFolder.currentUser())
                .toAbsolutePath();
        Path usual = xdgCacheHome.startsWith("/") ? Path.of(xdgCacheHome, "ariadne") : Path.of(home, ".cache/ariadne");
        return usual.isAbsolute() ? List.of(usual, temporary) : List.of(temporary);
    }

    static NativeCache open(List<Path> candidates) throws ServerException {
        List<ServerException> failures = new ArrayList<>();
        for (Path candidate : candidates) {
            try {
                return new NativeCache(CacheFolder.prepare(candidate, SimOption.SERVERS_CACHE));
            } catch (UnusableCacheException e) {
                failures.add(unavailable("Ariadne cannot keep its native code safely: " + e.getMessage()));
            } catch (IOException e) {
                failures.add(unwritable(candidate));
            }
        }
        throw failures.get(0);
    }

    private static ServerException unwritable(Path folder) {
        return unavailable("Ariadne cannot write its native code to " + folder + ", so name a writable folder with -D"
                + PROPERTY + ".");
    }

    /** Returns the file with the given name, and compiles it unless the cache has an intact copy. */
    Path file(String name, Compilation compilation) throws IOException {
        Path file = folder.resolve(name);
        if (!isIntact(file)) {
            store(file, compilation);
        }
        if (!Files.isExecutable(file)) {
            throw unavailable("Ariadne cannot run its native code in " + folder
                    + ", which is mounted with noexec, so name another folder with -D" + PROPERTY + ".");
        }
        return file;
    }

    /** Appends a checksum, which the loader ignores. One rename then publishes both, because other JVMs use the folder at the same time. */
    private void store(Path file, Compilation compilation) throws IOException {
        if (!Files.isWritable(folder)) {
            throw unwritable(folder);
        }
        Path partial = Files.createTempFile(folder, "partial-", "");
        try {
            compilation.writeTo(partial);
            Files.setPosixFilePermissions(partial, PosixFilePermissions.fromString("rwxr-xr-x"));
            byte[] code = Files.readAllBytes(partial);
            Files.write(partial, checksum(code, code.length), StandardOpenOption.APPEND);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private boolean isIntact(Path file) throws IOException {
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)
                || !CacheFolder.isPrivate(file)
                || !Files.isReadable(file)
                || !Files.isExecutable(file)) {
            return false;
        }
        byte[] bytes = Files.readAllBytes(file);
        int length = bytes.length - Integer.BYTES;
        return length > 0 && Arrays.equals(checksum(bytes, length), Arrays.copyOfRange(bytes, length, bytes.length));
    }

    private static byte[] checksum(byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, length);
        return ByteBuffer.allocate(Integer.BYTES).putInt((int) sum.getValue()).array();
    }
}
