package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.cache.CacheSettings;
import dev.ariadne.sim.cache.DiskCache;
import dev.ariadne.sim.cache.EntryReader;
import dev.ariadne.sim.cache.EntryWriter;
import dev.ariadne.sim.cache.UnusableCacheException;
import dev.ariadne.sim.disk.FileImage.SegmentStore;
import dev.ariadne.sim.linux.file.FileAccess;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.world.Mixer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps prepared data directories outside the heap, and shares them with other JVMs through the class cache's folder. It is not thread-safe.
 *
 * <p>The files' data is stored in segments that are addressed by their contents, so a further schema adds only the segments that it changes. An
 * index lists the files and segments of one recipe's result, and the installed files that the recipe's programs have accessed. The index is used
 * only if those files are unchanged and all segments are intact. {@link DiskCache} detects corrupt and incomplete entries.
 *
 * <p>Segments are copied into direct buffers instead of being mapped, because another process may overwrite or truncate a file of the cache.
 */
final class ImageCache {
    /** All versions of Ariadne can share segments, because the {@link RecipeKey} of an index covers the code. */
    private static final long VERSION = 1;

    private static final int INDEX_PLACE = 0;
    private static final int SEGMENT_PLACE = 1;

    /** The data directories of a recipe's servers, and the accesses to installed files on which they depend. */
    record Prepared(List<DiskImage> images, List<FileAccess> accesses) {}

    private final @Nullable DiskCache disk;
    private final Map<Long, ByteBuffer> segments = new HashMap<>();

    ImageCache(@Nullable DiskCache disk) {
        this.disk = disk;
    }

    /** Opens the folder that the user has configured. If it is off or unusable, the cache uses only memory. */
    static ImageCache open() {
        try {
            CacheSettings settings = CacheSettings.of(System::getProperty, System::getenv);
            return new ImageCache(settings == null ? null : DiskCache.open(settings, VERSION));
        } catch (UnusableCacheException e) {
            return new ImageCache(null); // the agent reports the reason
        }
    }

    /** Returns a stored result, or null if it is missing, stale or corrupt. */
    @Nullable
    Prepared read(OptionalLong key) {
        EntryReader index = disk == null || key.isEmpty() ? null : disk.read(key.getAsLong(), INDEX_PLACE);
        if (index == null) {
            return null;
        }
        try {
            List<FileAccess> accesses = new ArrayList<>();
            for (int left = index.integer(); left > 0; left--) {
                FileAccess access = new FileAccess(FileAccess.Kind.valueOf(index.string()), Path.of(index.string()));
                if (access.fingerprint() != index.number()) {
                    return null;
                }
                accesses.add(access);
            }
            return new Prepared(decode(index.bytes(), new Segments(disk)), accesses);
        } catch (IOException | InvalidPathException e) {
            return null;
        }
    }

    /** Returns a copy of a result whose data is outside the heap. If there is a key, this method also stores the result on disk. */
    Prepared write(OptionalLong key, Prepared prepared) {
        DiskCache target = key.isPresent() ? disk : null;
        Segments store = new Segments(target);
        try {
            byte[] encoded = encode(prepared.images, store);
            if (target != null) {
                target.replace(key.getAsLong(), INDEX_PLACE, index(prepared.accesses, encoded));
            }
            return new Prepared(decode(encoded, store), prepared.accesses);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // the streams and the segments are in memory
        }
    }

    private static EntryWriter index(List<FileAccess> accesses, byte[] encodedImages) {
        EntryWriter index = new EntryWriter();
        index.number(accesses.size());
        for (FileAccess access : accesses) {
            index.string(access.kind().name());
            index.string(access.path().toString());
            index.number(access.fingerprint());
        }
        index.bytes(encodedImages);
        return index;
    }

    private static byte[] encode(List<DiskImage> images, SegmentStore store) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (DiskImage image : images) {
            image.encode(new DataOutputStream(bytes), store);
        }
        return bytes.toByteArray();
    }

    private static List<DiskImage> decode(byte[] encoded, SegmentStore store) throws IOException {
        ByteArrayInputStream bytes = new ByteArrayInputStream(encoded);
        List<DiskImage> images = new ArrayList<>();
        while (bytes.available() > 0) {
            images.add(DiskImage.decode(new DataInputStream(bytes), store));
        }
        return List.copyOf(images);
    }

    /** Hashes a segment. A {@code Fingerprint} would be weak, because a CRC cannot distinguish database pages that contain their own CRC. */
    private static long idOf(byte[] segment) {
        ByteBuffer words = ByteBuffer.wrap(segment);
        long hash = Mixer.mix(segment.length);
        while (words.hasRemaining()) {
            hash = Mixer.mix(hash ^ (words.remaining() >= Long.BYTES ? words.getLong() : words.get()));
        }
        return hash;
    }

    /** Keeps segments in memory, and also in the given files. */
    private final class Segments implements SegmentStore {
        private final @Nullable DiskCache files;

        Segments(@Nullable DiskCache files) {
            this.files = files;
        }

        @Override
        public long put(byte[] segment) {
            long id = idOf(segment);
            keep(id, segment);
            if (files != null && files.read(id, SEGMENT_PLACE) == null) {
                EntryWriter entry = new EntryWriter();
                entry.bytes(segment);
                files.replace(id, SEGMENT_PLACE, entry);
            }
            return id;
        }

        @Override
        public ByteBuffer get(long id) throws IOException {
            ByteBuffer known = segments.get(id);
            if (known != null) {
                return known;
            }
            EntryReader entry = files == null ? null : files.read(id, SEGMENT_PLACE);
            if (entry == null) {
                throw new IOException("The segment " + Long.toHexString(id) + " is missing or corrupt.");
            }
            return keep(id, entry.bytes());
        }

        private ByteBuffer keep(long id, byte[] segment) {
            return segments.computeIfAbsent(
                    id, any -> ByteBuffer.allocateDirect(segment.length).put(0, segment));
        }
    }
}
