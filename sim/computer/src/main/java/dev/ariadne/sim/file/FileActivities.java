package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.ActivityLog;
import java.nio.ByteBuffer;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records the file operations of a process in a traced run. It never calls the disk, so recording takes no simulated time. */
public final class FileActivities {
    private final Path workingDirectory;
    private ActivityLog log = ActivityLog.OFF;

    /** The current names of the files that the process has opened, by file ID. */
    private final Map<Long, String> names = new TreeMap<>();

    /** The paths whose attributes the process has read. Programs do that often, so only the first read for each path is recorded. */
    private final Set<String> examined = new TreeSet<>();

    FileActivities(Path workingDirectory) {
        this.workingDirectory = workingDirectory;
    }

    /**
     * Returns the name under which a traced run records an absolute path: the path itself, or just the file name for a
     * file in the root.
     */
    public static String nameOf(String absolute) {
        return absolute.length() > 1 && absolute.lastIndexOf('/') == 0 ? absolute.substring(1) : absolute;
    }

    private String name(String path) {
        try {
            return nameOf(workingDirectory.resolve(path).normalize().toString());
        } catch (InvalidPathException e) {
            return path;
        }
    }

    /** Returns the current name of a file that the process has opened. */
    String name(DiskFile file) {
        return names.getOrDefault(file.id(), "");
    }

    void recordTo(ActivityLog log) {
        this.log = log;
    }

    boolean isOn() {
        return log.isOn();
    }

    /** Records an operation on a path, such as a read or a deletion. */
    void record(Kind kind, String path) {
        if (log.isOn()) {
            log.record(kind, name(path), "");
        }
    }

    void examined(String path) {
        if (log.isOn() && examined.add(path)) {
            record(Kind.STAT, path);
        }
    }

    void opened(DiskFile file, String path, boolean isNew) {
        if (log.isOn()) {
            names.put(file.id(), name(path));
            if (isNew) {
                record(Kind.CREATE, file, 0, 0);
            }
        }
    }

    /** Records an operation on an open file. */
    void record(Kind kind, DiskFile file, long position, long bytes) {
        if (log.isOn()) {
            log.record(kind, name(file), 0, file.id(), position, bytes, file.isDirectory() ? "directory" : "");
        }
    }

    /** Records a write. The written data is the given number of bytes just before the buffer's position. */
    void written(DiskFile file, long position, ByteBuffer data, int bytes) {
        if (log.isOn() && bytes > 0) {
            ByteBuffer written = data.duplicate().limit(data.position()).position(data.position() - bytes);
            log.record(Kind.WRITE, name(file), 0, file.id(), position, bytes, ActivityLog.excerpt(written));
        }
    }

    void renamed(String from, String to) {
        if (log.isOn()) {
            String before = name(from);
            String after = name(to);
            names.replaceAll((id, name) -> name.equals(before) ? after : name);
            log.record(Kind.RENAME, before, after);
        }
    }
}
