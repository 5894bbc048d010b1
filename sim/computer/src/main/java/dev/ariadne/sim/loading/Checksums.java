package dev.ariadne.sim.loading;

import com.google.common.hash.Funnels;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Computes checksums of a program's jars, folders and other files. They ignore locations and times, even inside a jar, so a fresh build of the
 * same code has the same checksums.
 */
public final class Checksums {
    private Checksums() {}

    /** Returns the checksum of a file or folder, which need not exist. */
    public static String of(Path entry) throws IOException {
        return of(entry, filesOf(entry));
    }

    /** Returns the checksum of some {@linkplain #filesOf files} of an entry. */
    public static String of(Path entry, List<Path> files) throws IOException {
        Hasher hasher = Hashing.murmur3_128().newHasher();
        for (Path file : files) {
            hasher.putUnencodedChars(entry.relativize(file) + "\0");
            if (file.equals(entry) || file.toString().endsWith(".jar")) {
                addPossibleJar(file, hasher);
            } else {
                addBytes(file, hasher);
            }
        }
        return hasher.hash().toString();
    }

    /** Returns the regular files below a folder in a fixed order, or the entry itself if it is a file. */
    public static List<Path> filesOf(Path entry) throws IOException {
        if (!Files.exists(entry)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }

    private static void addPossibleJar(Path file, Hasher hasher) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            jar.stream()
                    .filter(entry -> !entry.getName()
                            .startsWith("META-INF/maven/")) // these files can contain the time of the build
                    .sorted(Comparator.comparing(ZipEntry::getName))
                    .forEachOrdered(
                            entry -> hasher.putUnencodedChars(entry.getName()).putLong(entry.getCrc()));
        } catch (ZipException notAJar) {
            addBytes(file, hasher);
        }
    }

    private static void addBytes(Path file, Hasher hasher) throws IOException {
        long length = Files.copy(file, Funnels.asOutputStream(hasher));
        hasher.putLong(length);
    }
}
