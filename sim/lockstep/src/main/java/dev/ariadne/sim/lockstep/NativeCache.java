package dev.ariadne.sim.lockstep;

import static dev.ariadne.sim.lockstep.ServerException.unavailable;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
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
    private final int user;

    private NativeCache(Path folder, int user) {
        this.folder = folder;
        this.user = user;
    }

    /** Opens the folder that the system property names, or else the first default folder that can be created. */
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
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"), "ariadne-cache-" + currentUser())
                .toAbsolutePath();
        Path usual = xdgCacheHome.startsWith("/") ? Path.of(xdgCacheHome, "ariadne") : Path.of(home, ".cache/ariadne");
        return usual.isAbsolute() ? List.of(usual, temporary) : List.of(temporary);
    }

    static NativeCache open(List<Path> candidates) throws IOException {
        for (Path candidate : candidates) {
            if (create(candidate)) {
                NativeCache cache = new NativeCache(candidate.toRealPath(), currentUser());
                if (!cache.isPrivate(cache.folder)) {
                    throw unavailable("Another user can write to " + candidate + " and could replace Ariadne's native"
                            + " code there, so delete that folder or name a private one with -D" + PROPERTY + ".");
                }
                return cache;
            }
        }
        throw unwritable(candidates.get(0));
    }

    private static boolean create(Path folder) {
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerException unwritable(Path folder) {
        return unavailable("Ariadne cannot write its native code to " + folder + ", so name a writable folder with -D"
                + PROPERTY + ".");
    }

    /** Returns the effective user ID. The JDK has no API that returns it for a user who is not in {@code /etc/passwd}. */
    private static int currentUser() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith("Uid:"))
                .mapToInt(line -> Integer.parseUnsignedInt(line.split("\\s+", -1)[2]))
                .findFirst()
                .orElseThrow();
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
                || !isPrivate(file)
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

    /** Many distributions give each user a group of the same name, and make new files writable by that group. */
    private boolean isPrivate(Path path) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
        int owner = (Integer) Files.getAttribute(path, "unix:uid");
        boolean hasOwnGroup =
                attributes.group().getName().equals(attributes.owner().getName());
        return (owner == user || owner == 0)
                && !attributes.permissions().contains(OTHERS_WRITE)
                && (hasOwnGroup || !attributes.permissions().contains(GROUP_WRITE));
    }
}
