package dev.ariadne.sim.suite.verdict;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.hook.file.RealFileBackup;
import dev.ariadne.sim.suite.run.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Undoes the changes that {@link RealFileBackup} has recorded. The backup keeps each replaced version, because another process may have written it. */
final class FileRestorer implements AutoCloseable {
    private static final String AFTER = "after";

    final Path backup;

    FileRestorer() throws IOException {
        // The copies may be confidential, so they stay out of the reports that CI publishes.
        Path reports = Files.createDirectories(new OutputFolder("").folder());
        backup = Files.createTempDirectory(Objects.requireNonNull(reports.getParent()), "sim-backup-");
    }

    private interface Step {
        void apply(Path file, Path record) throws IOException;
    }

    @Override
    public void close() throws IOException {
        if (backup.toFile().delete()) { // it was empty
            return;
        }
        NavigableMap<Path, Path> records = new TreeMap<>(); // a folder precedes its files
        for (Path record : MoreFiles.listFiles(backup)) {
            Path name = record.resolve(RealFileBackup.PATH);
            if (Files.exists(name)) {
                records.put(Path.of(Files.readString(name)), record);
            }
        }
        Progress.print("Ariadne undoes the tests' changes to real files. Both versions remain in " + backup + ".");
        forEach(records.descendingMap(), FileRestorer::removeNew);
        forEach(records, FileRestorer::restore);
    }

    private static void forEach(Map<Path, Path> records, Step step) {
        records.forEach((file, record) -> {
            try {
                step.apply(file, record);
            } catch (IOException e) {
                Progress.print("Ariadne cannot restore " + file + " from " + record + ": " + e);
            }
        });
    }

    /** A new folder stays if another process has added a file to it. */
    private static void removeNew(Path file, Path record) throws IOException {
        if (Files.notExists(record.resolve(RealFileBackup.BEFORE), NOFOLLOW_LINKS)
                && Files.exists(file, NOFOLLOW_LINKS)
                && hasSameParent(file)
                && (!Files.isDirectory(file, NOFOLLOW_LINKS)
                        || MoreFiles.listFiles(file).isEmpty())) {
            Files.move(file, record.resolve(AFTER));
        }
    }

    private static void restore(Path file, Path record) throws IOException {
        Path before = record.resolve(RealFileBackup.BEFORE);
        if (!Files.exists(before, NOFOLLOW_LINKS)) {
            return;
        } else if (!hasSameParent(file)) {
            throw new IOException("a link has replaced its folder");
        }
        boolean areFiles = Files.isRegularFile(before, NOFOLLOW_LINKS)
                && Files.isRegularFile(file, NOFOLLOW_LINKS)
                && Files.isReadable(file);
        boolean areFolders = Files.isDirectory(before, NOFOLLOW_LINKS) && Files.isDirectory(file, NOFOLLOW_LINKS);
        if (areFolders || (areFiles && Files.mismatch(before, file) < 0)) {
            restorePermissions(file, before);
        } else if (areFiles && Files.isWritable(file)) {
            // Writing in place preserves hard links and the open files of other processes.
            Files.copy(file, record.resolve(AFTER));
            MoreFiles.asByteSource(before).copyTo(MoreFiles.asByteSink(file));
            restorePermissions(file, before);
            Files.setLastModifiedTime(file, Files.getLastModifiedTime(before));
        } else {
            if (Files.exists(file, NOFOLLOW_LINKS)) {
                Files.move(file, record.resolve(AFTER));
            }
            Files.copy(before, file, StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
        }
    }

    private static void restorePermissions(Path file, Path before) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")
                && !Files.getPosixFilePermissions(file).equals(Files.getPosixFilePermissions(before))) {
            Files.setPosixFilePermissions(file, Files.getPosixFilePermissions(before));
        }
    }

    /** Returns false if a link has replaced a folder above the file, so that the path now leads to another file. */
    private static boolean hasSameParent(Path file) throws IOException {
        Path parent = file.getParent();
        return parent == null || parent.toRealPath().equals(parent);
    }
}
