package dev.ariadne.sim.file;

import com.google.common.collect.Streams;
import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.disk.FileTree.Opening;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A real folder that one machine may change. The machine reads the real files, and copies a file to its own disk before the first change. The real
 * folder never changes.
 */
public final class ProjectFolder {
    private static final List<String> BUILD_FOLDERS = List.of("target", "build");

    /** These folders in a build folder change while tests run, so a seed that could read them would not replay. */
    private static final List<String> REPORT_FOLDERS =
            List.of("sim", "surefire", "surefire-reports", "failsafe-reports", "test-results", "reports", "tmp");

    private final Path root;
    private final Set<Path> copied = new TreeSet<>();

    /** @param root an absolute and normalized path */
    public ProjectFolder(Path root) {
        this.root = MachinePaths.of(root.toString());
    }

    /** Returns the folder as a machine names it. */
    public Path root() {
        return root;
    }

    boolean contains(Path path) {
        return path.startsWith(root);
    }

    /** Returns whether the machine sees the real file at a path in this folder. This method must run outside the simulation. */
    boolean isReal(Path path) {
        return !hides(path) && !copied.contains(path) && Files.exists(path);
    }

    /** Returns whether a path in this folder belongs to a report folder. */
    boolean hides(Path path) {
        Path relative = root.relativize(path);
        return IntStream.range(1, relative.getNameCount())
                .anyMatch(at -> BUILD_FOLDERS.contains(relative.getName(at - 1).toString())
                        && REPORT_FOLDERS.contains(relative.getName(at).toString())
                        && !isSource(relative.subpath(0, at)));
    }

    /** Returns whether a folder that is named like a build folder is a package or a folder of resources instead. */
    private static boolean isSource(Path folder) {
        return Streams.stream(folder)
                .map(Path::toString)
                .anyMatch(name -> name.equals("src") || name.endsWith("classes"));
    }

    /** Copies a real file or directory to the disk, where it then replaces the real one. Its parent must exist on the disk. */
    void copy(RealFile real, FileTree disk) throws IOException {
        Path path = real.path();
        if (!real.attributes().isDirectory()) {
            ByteBuffer bytes = ByteBuffer.wrap(real.files().services.outside(() -> Files.readAllBytes(path)));
            DiskFile file = disk.open(path.toString(), 0644, Opening.CREATE);
            while (bytes.hasRemaining()) {
                file.write(bytes.position(), bytes);
            }
        } else {
            if (disk.peek(path.toString()) == null) {
                disk.createDirectory(path.toString(), 0755);
            }
            for (String name : real.list()) {
                if (real.files().overlay.external(path.resolve(name).toString()) instanceof RealFile child) {
                    copy(child, disk);
                }
            }
        }
        copied.add(path);
    }
}
