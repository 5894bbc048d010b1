package dev.ariadne.sim.cache;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Stores each entry in a file of its own, which ends with a checksum. Any number of JVMs can use a cache at once without locks: a file that is
 * corrupt, incomplete or being overwritten fails its checksum and counts as missing. An I/O error also counts as a miss.
 */
public final class DiskCache {
    private static final long ENTRY_BYTES_MAX = 64 << 20;

    private final File folder;
    private final long version;
    private final DiskUsage usage;

    private DiskCache(File folder, long version, DiskUsage usage) {
        this.folder = folder;
        this.version = version;
        this.usage = usage;
    }

    /**
     * Opens a cache, and makes space in it if it is nearly full. Returns null if the default folder cannot be created, as on an account without a
     * home folder.
     *
     * @param version separates the entries of different producers, which share the size limit
     */
    public static @Nullable DiskCache open(CacheSettings settings, long version) throws UnusableCacheException {
        try {
            Path all = CacheFolder.prepare(settings.folder(), "rewritten");
            DiskUsage usage = new DiskUsage(all, settings.limitBytes());
            usage.trim();
            return new DiskCache(all.resolve(hex(version)).toFile(), version, usage);
        } catch (IOException | UnsupportedOperationException e) {
            if (settings.isDefault()) {
                return null;
            }
            throw new UnusableCacheException(
                    "cannot use " + settings.folder() + " (" + e + "). Name a writable folder with -Dsim.cache.");
        }
    }

    /** Returns the part of the same cache that belongs to another version. */
    public DiskCache withVersion(long other) {
        return new DiskCache(new File(folder.getParentFile(), hex(other)), other, usage);
    }

    /** Returns a file that {@link #writeFile} has stored, or null if it is missing or corrupt. */
    public @Nullable File readFile(long key) {
        EntryReader expected = read(key, 0);
        File file = file(key, 1);
        try (FileInputStream in = new FileInputStream(file)) {
            return expected != null && expected.number() == Fingerprint.of(in) ? file : null;
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Stores content in a file that has no checksum at its end, because the JVM itself reads it. Other JVMs may have an earlier file open, so this
     * method never overwrites one in place.
     */
    public void writeFile(long key, byte[] content) {
        if (replace(file(key, 1), content)) {
            EntryWriter expected = new EntryWriter();
            expected.number(Fingerprint.of(content));
            replace(key, 0, expected);
        }
    }

    /** Returns an entry, or null if it is missing or corrupt. Each key has several places, which are numbered from 0. */
    public @Nullable EntryReader read(long key, int place) {
        File file = file(key, place);
        long length = file.length();
        if (length <= Long.BYTES || length > ENTRY_BYTES_MAX) {
            return null;
        }
        byte[] bytes = new byte[(int) length];
        try (FileInputStream in = new FileInputStream(file)) {
            in.readNBytes(bytes, 0, bytes.length);
        } catch (IOException e) {
            return null;
        }
        int end = bytes.length - Long.BYTES;
        long stored = 0;
        for (int i = end; i < bytes.length; i++) {
            stored = stored << Byte.SIZE | (bytes[i] & 0xff);
        }
        return stored == checksum(key, bytes, end) ? new EntryReader(bytes) : null;
    }

    /** Stores an entry, unless the cache is full. */
    public void write(long key, int place, EntryWriter entry) {
        write(file(key, place), withChecksum(key, entry));
    }

    /** Like {@link #write}, but other JVMs can read the previous entry until the new one is complete. This suits entries that are costly to compute. */
    public void replace(long key, int place, EntryWriter entry) {
        replace(file(key, place), withChecksum(key, entry));
    }

    private boolean replace(File file, byte[] bytes) {
        File temporary = new File(file + "." + ProcessHandle.current().pid() + "-" + System.nanoTime());
        if (write(temporary, bytes) && temporary.renameTo(file)) {
            return true;
        }
        temporary.delete();
        return false;
    }

    private byte[] withChecksum(long key, EntryWriter entry) {
        byte[] content = entry.toBytes();
        byte[] bytes = Arrays.copyOf(content, content.length + Long.BYTES);
        long checksum = checksum(key, content, content.length);
        for (int i = bytes.length - 1; i >= content.length; i--, checksum >>>= Byte.SIZE) {
            bytes[i] = (byte) checksum;
        }
        return bytes;
    }

    private boolean write(File file, byte[] bytes) {
        try {
            // Only the innermost folder is created again, because the permissions of the others have been checked.
            if ((folder.isDirectory() || folder.mkdir() || folder.isDirectory()) && usage.reserve(bytes.length)) {
                try (FileOutputStream out = new FileOutputStream(file)) {
                    out.write(bytes);
                }
                return true;
            }
        } catch (IOException e) {
            // The disk is full, or the user has deleted the cache. A later JVM computes the entry again.
        }
        return false;
    }

    /** Loads the classes that reading and writing need, even if the cache is empty or full. Returns a reader for the given entry. */
    public EntryReader warmUp(EntryWriter entry) {
        File nothing = new File("/dev/null");
        try (FileOutputStream out = new FileOutputStream(nothing, true);
                FileInputStream in = new FileInputStream(nothing)) {
            out.write(entry.toBytes());
            in.readNBytes(new byte[1], 0, 1);
            new FileInputStream(new File(nothing, "missing")).close();
        } catch (IOException expected) {
            // The classes of the exception are now loaded too.
        }
        read(checksum(0, new byte[1], 1), 0);
        return new EntryReader(entry.toBytes());
    }

    /** The checksum covers the key and the version, so that a file in the wrong place is rejected too. */
    private long checksum(long key, byte[] bytes, int length) {
        return Fingerprint.of(bytes, length) + 31 * key + version;
    }

    private File file(long key, int place) {
        return new File(folder, hex(key) + "-" + place);
    }

    private static String hex(long value) {
        String digits = Long.toHexString(value);
        return "0000000000000000".substring(digits.length()) + digits;
    }
}
