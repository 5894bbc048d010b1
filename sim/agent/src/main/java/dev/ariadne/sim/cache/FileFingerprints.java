package dev.ariadne.sim.cache;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the fingerprints of large files, so that a JVM need not read them again. An entry belongs to one inode and its change time, which
 * every write advances and no program can set.
 */
public final class FileFingerprints {
    /** A file system may round its times to seconds, so a second write soon after the first need not advance the change time. */
    private static final long SETTLED_MILLIS = 3_000;

    private final DiskCache disk;

    public FileFingerprints(DiskCache disk) {
        this.disk = disk;
    }

    /** Returns the fingerprint of a file's content. */
    public long of(File file) throws IOException {
        return of(file, System.currentTimeMillis());
    }

    long of(File file, long nowMillis) throws IOException {
        Map<String, Object> unix = Files.readAttributes(file.toPath(), "unix:dev,ino,size,lastModifiedTime,ctime");
        FileTime changed = (FileTime) Objects.requireNonNull(unix.get("ctime"));
        EntryWriter identity = new EntryWriter();
        identity.string(file.getAbsolutePath());
        for (String name : new String[] {"dev", "ino", "size", "lastModifiedTime", "ctime"}) {
            Object value = Objects.requireNonNull(unix.get(name));
            identity.number(value instanceof FileTime time ? time.to(TimeUnit.NANOSECONDS) : (Long) value);
        }
        long key = Fingerprint.of(identity.toBytes());
        EntryReader known = disk.read(key, 0);
        if (known != null) {
            return known.number();
        }
        try (InputStream in = new FileInputStream(file)) {
            long fingerprint = Fingerprint.of(in);
            if (nowMillis - changed.toMillis() > SETTLED_MILLIS) {
                EntryWriter entry = new EntryWriter();
                entry.number(fingerprint);
                disk.write(key, 0, entry);
            }
            return fingerprint;
        }
    }
}
