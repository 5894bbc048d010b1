package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.Attributes.Kind;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A real file of the JDK or the class path. A program sees only its name, type, size and bytes. Its times, owner, permissions and inode
 * number are fixed, and real symbolic links are followed invisibly, so that a run does not depend on how the file was installed.
 */
record RealFile(SimFiles files, String given, Path path) implements ExternalFile {
    @Override
    public SimAttributes attributes() throws IOException {
        BasicFileAttributes real = files.services.outside(() -> Files.readAttributes(path, BasicFileAttributes.class));
        return real.isDirectory()
                ? files.overlay.externalAttributes(
                        Volume.INSTALLED, path.toString(), Kind.DIRECTORY, SimAttributes.BLOCK_BYTES, 0755)
                : files.overlay.externalAttributes(Volume.INSTALLED, path.toString(), Kind.FILE, real.size(), 0644);
    }

    @Override
    public List<String> list() throws IOException {
        return files.services.outside(() -> {
            List<String> names = new ArrayList<>();
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (Path entry : entries) {
                    if (Files.exists(entry)) { // a dangling link has no attributes to show
                        names.add(String.valueOf(entry.getFileName()));
                    }
                }
            }
            Collections.sort(names);
            return names;
        });
    }

    @Override
    public Content open() throws IOException {
        return files.services.outside(() -> {
            boolean isDirectory = Files.isDirectory(path);
            // Windows cannot open a directory. No data is read from one, so the null device takes its place.
            Path opened = isDirectory && MachinePaths.DIFFER_FROM_HOST ? Path.of("NUL") : path;
            return new RealContent(files, path.toString(), FileChannel.open(opened), isDirectory);
        });
    }
}
