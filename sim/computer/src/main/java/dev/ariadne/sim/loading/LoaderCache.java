package dev.ariadne.sim.loading;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.agent.install.ModuleAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps one loader for each class path, so that seeds share the rewritten classes. A change to the contents of a file gives a new loader. */
public final class LoaderCache {
    private static final int LOADERS_MAX = 16;

    private record Key(List<Path> entries, List<Long> checksums, ModuleAccess access, boolean isIsolated) {}

    /** @param stamp a hash of the files' metadata, which is cheaper to compute than the checksum of their contents */
    private record Version(long stamp, long checksum) {}

    /** The least recently used loader is first. */
    private static final Map<Key, ClassLoader> LOADERS = new LinkedHashMap<>(LOADERS_MAX, 0.75f, true);

    private static final Map<Path, Version> VERSIONS = new HashMap<>();

    private LoaderCache() {}

    /** Returns a loader that finds Ariadne and the test libraries only if the given entries contain them. */
    public static ClassLoader loader(List<Path> entries, ModuleAccess access) {
        return loader(entries, access, true);
    }

    static synchronized ClassLoader loader(List<Path> entries, ModuleAccess access, boolean isIsolated) {
        List<Long> checksums = Manifests.withReferences(entries).stream()
                .filter(entry -> entries.contains(entry) || !Files.isDirectory(entry) || !containsAny(entry, entries))
                .map(LoaderCache::checksum)
                .toList();
        ClassLoader loader = LOADERS.computeIfAbsent(
                new Key(entries, checksums, access, isIsolated),
                key -> ProgramParent.newLoader(entries, access, isIsolated));
        if (LOADERS.size() > LOADERS_MAX) {
            LOADERS.remove(LOADERS.keySet().iterator().next());
        }
        return loader;
    }

    /** The manifest entry "." names the build's whole output directory, which changes while tests run. */
    private static boolean containsAny(Path directory, List<Path> entries) {
        return entries.stream().anyMatch(entry -> entry.startsWith(directory));
    }

    /** Returns a hash of the contents of a file or directory. */
    public static synchronized long checksum(Path entry) {
        if (!Files.exists(entry)) {
            return 0;
        }
        try (Stream<Path> walk = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> files = walk.filter(Files::isRegularFile).sorted().toList();
            Hasher metadata = Hashing.murmur3_128().newHasher();
            for (Path file : files) {
                metadata.putUnencodedChars(file + " " + Files.readAttributes(file, "size,lastModifiedTime,fileKey"));
            }
            long stamp = metadata.hash().asLong();
            Version known = VERSIONS.get(entry);
            if (known != null && known.stamp() == stamp) {
                return known.checksum();
            }
            Hasher contents = Hashing.murmur3_128().newHasher();
            for (Path file : files) {
                contents.putUnencodedChars(file.toString()).putBytes(Files.readAllBytes(file));
            }
            long checksum = contents.hash().asLong();
            if (known != null && known.checksum() != checksum && !Files.isDirectory(entry)) {
                closeCachedJar(entry);
            }
            VERSIONS.put(entry, new Version(stamp, checksum));
            return checksum;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + entry + ": " + e, e);
        }
    }

    /** The JDK keeps the file behind a jar: URL open, and would continue to read the old version. */
    private static void closeCachedJar(Path jar) {
        for (String fragment : List.of("", "#runtime")) {
            try {
                URL root = new URL("jar:" + jar.toUri().toURL() + "!/" + fragment);
                ((JarURLConnection) root.openConnection()).getJarFile().close();
            } catch (IOException e) {
                // A file that is not a jar is not in the cache.
            }
        }
    }
}
