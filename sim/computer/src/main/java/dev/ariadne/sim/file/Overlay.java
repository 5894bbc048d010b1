package dev.ariadne.sim.file;

import static dev.ariadne.sim.file.SimFiles.INSTALLED_MILLIS;

import dev.ariadne.sim.disk.Attributes;
import dev.ariadne.sim.disk.Attributes.Kind;
import dev.ariadne.sim.disk.Attributes.Stamps;
import dev.ariadne.sim.disk.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The real and virtual files that a process sees in addition to its simulated disk. They hide the disk's files at the same paths. */
final class Overlay {
    private final SimFiles files;
    private final SimDisk disk;
    private final SystemFiles system;
    private final Predicate<Path> readableOutside;

    /** Inode numbers of the files that are not on the disk, by path, assigned in order of first use. */
    private final Map<String, Long> inodes = new TreeMap<>();

    private @Nullable ProjectFolder project;
    private @Nullable UsedFiles used;

    Overlay(SimFiles files, SimDisk disk, SystemFiles system, Predicate<Path> readableOutside) {
        this.files = files;
        this.disk = disk;
        this.system = system;
        this.readableOutside = readableOutside;
    }

    void setProject(@Nullable ProjectFolder folder) {
        project = folder;
    }

    void recordTo(@Nullable UsedFiles receiver) {
        used = receiver;
    }

    /** Returns whether a path refers to a real file, which the program may read but not write. */
    boolean isOutside(String path) {
        try {
            return isReal(files.absolute(path));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    boolean hides(String path) {
        Path absolute = files.absolute(path);
        return (project != null && project.contains(absolute)) ? project.hides(absolute) : !isReal(absolute);
    }

    private boolean isReal(Path path) {
        ProjectFolder folder = project;
        try {
            return (folder != null && folder.contains(path))
                    ? files.services.outside(() -> folder.isReal(path))
                    : isReadableOutside(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isReadableOutside(Path path) throws IOException {
        if (!MachinePaths.DIFFER_FROM_HOST) {
            return isReadableOnHost(path);
        }
        return MachinePaths.hasDrive(path) && files.services.outside(() -> isReadableOnHost(MachinePaths.onHost(path)));
    }

    private boolean isReadableOnHost(Path path) {
        boolean isReadable = readableOutside.test(path);
        if (used != null) {
            used.addAccess(path, isReadable);
        }
        return isReadable;
    }

    /** If a path is a real file in the project's folder, copies the file to the disk so that the program can change it. */
    void makeChangeable(String path) {
        ProjectFolder folder = project;
        if (folder != null && external(path) instanceof RealFile real && folder.contains(real.path())) {
            materialize(path + "/..");
            disk.aside(() -> {
                folder.copy(real, disk.tree("/"));
                return this;
            });
        }
    }

    /** Returns the real or virtual file at a path, if the path does not belong to the simulated disk. */
    @Nullable
    ExternalFile external(String path) {
        return external(path, true);
    }

    @Nullable
    ExternalFile external(String path, boolean follows) {
        try {
            Path absolute = files.absolute(path);
            return isReal(absolute)
                    ? new RealFile(files, path, absolute)
                    : system.find(files, path, absolute.toString(), follows);
        } catch (InvalidPathException e) {
            return null;
        }
    }

    /** Returns the path of a file that is not on the disk, with symbolic links resolved. */
    String externalPath(String path) {
        return system.resolve(files.absolute(path).toString(), true);
    }

    /**
     * If the path is {@code /etc}, {@code /dev} or a real directory, creates that directory on the disk, so that it can hold the program's own
     * files.
     */
    void materialize(String path) {
        String directory = files.absolute(path).toString();
        if (files.tree().peek(directory) == null && isOutside(directory) && files.peekIsDirectory(directory)) {
            install(directory);
        }
        if ((directory.equals("/etc") || directory.equals("/dev"))
                && system.isDirectory(directory)
                && files.tree().peek(directory) == null) {
            disk.aside(() -> {
                disk.tree("/").createDirectory(directory, 0755);
                return this;
            });
        }
    }

    /** Creates a directory and its parents durably, in no simulated time. */
    void install(String directory) {
        disk.aside(() -> {
            SimFiles.createDurably(disk.tree("/"), MachinePaths.of(directory), 0755);
            return this;
        });
    }

    SimAttributes externalAttributes(Volume volume, String path, Kind kind, long size, int permissions) {
        long inode = inodes.computeIfAbsent(path, any -> inodes.size() + 1L);
        Stamps stamps = new Stamps(INSTALLED_MILLIS, INSTALLED_MILLIS, INSTALLED_MILLIS, permissions);
        return new SimAttributes(files, volume, new Attributes(kind, inode, size, 1, stamps));
    }

    /** Returns whether a file is a real directory that also exists on the disk. */
    boolean isMaterialized(ExternalFile file) {
        return file instanceof RealFile real && files.tree().peek(real.path().toString()) == Kind.DIRECTORY;
    }

    /**
     * Throws if the path refers to a file that is not on the disk, because a program cannot create or change such a
     * file. Otherwise {@linkplain #materialize materializes} the path's parent.
     */
    void checkInside(String path) throws AccessDeniedException {
        makeChangeable(path);
        if (external(path, false) != null) {
            throw new AccessDeniedException(path);
        }
        if (path.contains("etc") || path.contains("dev") || isOutside(path + "/..")) {
            materialize(path + "/..");
        }
    }

    /** Returns the names in a directory that is not on the disk, together with those that the program has created in it. */
    List<String> list(String path, ExternalFile external) throws IOException {
        Set<String> names = new TreeSet<>(external.list());
        if (used != null && external instanceof RealFile real) {
            used.addListing(
                    MachinePaths.DIFFER_FROM_HOST
                            ? files.services.outside(() -> MachinePaths.onHost(real.path()))
                            : real.path());
        }
        if (project != null && project.contains(files.absolute(path))) {
            names.removeIf(name -> !isOutside(path + "/" + name));
        }
        if (isMaterialized(external)) {
            names.addAll(files.tree().peekNames(files.absolute(path).toString()));
        }
        return List.copyOf(names);
    }
}
