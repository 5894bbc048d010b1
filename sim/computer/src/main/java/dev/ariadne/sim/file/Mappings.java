package dev.ariadne.sim.file;

import dev.ariadne.sim.world.Activity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The memory mappings of a process. Mappings of a file share a {@link PageCache}. The simulated disk scans that cache
 * for the program's writes, and treats them as unsynced file writes. It scans periodically, when the process ends, and
 * before the file is read, written or synced.
 */
final class Mappings {
    private static final long COLLECT_NANOS = 15_000_000_000L;

    private final SimFiles files;
    private final Map<Long, PageCache> caches = new TreeMap<>();

    /** The shared mappings of simulated files, by address. */
    private final TreeMap<Long, Mapping> byAddress = new TreeMap<>();

    /** The mappings that are unmapped when their {@code Arena} is closed. */
    private final List<Mapping> inArenas = new ArrayList<>();

    private final Set<Unmapping> unmappings = new LinkedHashSet<>();

    private boolean isCollectionScheduled;

    Mappings(SimFiles files) {
        this.files = files;
    }

    private static final class Mapping {
        final PageCache cache;
        final long position;
        final long size;
        BooleanSupplier isAlive = () -> true;
        boolean isUnmapped;

        Mapping(PageCache cache, long position, long size) {
            this.cache = cache;
            this.position = position;
            this.size = size;
        }
    }

    /**
     * The action of a buffer's cleaner, which is a root for the garbage collector. The action refers to the whole run, including the buffer, so it
     * is cleared when the process ends.
     */
    private static final class Unmapping implements Runnable {
        @Nullable
        Runnable action;

        @Override
        public void run() {
            if (action != null) {
                action.run();
            }
        }
    }

    /** Maps an existing range of the file as a buffer. It must be called inside {@link Content#call}. */
    MappedByteBuffer buffer(Content content, MapMode mode, long position, long size) throws IOException {
        Mapping mapping = prepare(content, mode, position, size);
        MappedByteBuffer real = source(content, mapping).map(mode, position, size);
        register(files.services.address(real), size, mode, mapping);
        if (size == 0) {
            return real;
        }
        Unmapping unmapping = new Unmapping();
        if (mapping != null) {
            unmappings.add(unmapping);
            unmapping.action = () -> {
                unmappings.remove(unmapping);
                unmap(mapping);
            };
        }
        return files.services.expose(real, unmapping);
    }

    /** Maps an existing range of the file as a {@code MemorySegment}. It must be called inside {@link Content#call}. */
    Object segment(Content content, MapMode mode, long position, long size, Object arena) throws IOException {
        Mapping mapping = prepare(content, mode, position, size);
        Object segment = Segments.map(source(content, mapping), mode, position, size, arena);
        register(Segments.address(segment), size, mode, mapping);
        if (mapping != null) {
            mapping.isAlive = () -> Segments.isAlive(segment);
            inArenas.add(mapping);
        }
        return segment;
    }

    private static FileChannel source(Content content, @Nullable Mapping mapping) throws IOException {
        return mapping == null ? content.realChannel() : mapping.cache.channel;
    }

    private @Nullable Mapping prepare(Content content, MapMode mode, long position, long size) throws IOException {
        inArenas.removeIf(mapping -> {
            if (!mapping.isAlive.getAsBoolean()) {
                unmap(mapping);
            }
            return mapping.isUnmapped;
        });
        if (!(content instanceof DiskContent disk) || disk.isDirectory()) {
            return null;
        }
        PageCache cache = caches.get(disk.file.id());
        if (cache == null) {
            cache = new PageCache(disk.file.duplicate());
            caches.put(disk.file.id(), cache);
        }
        cache.load(position, position + size, mode == MapMode.READ_WRITE);
        cache.users++;
        if (mode == MapMode.READ_WRITE) {
            files.activities.record(Activity.Kind.MAP, disk.file, position, size);
            files.services.mappedForWriting();
            scheduleCollection();
        }
        return new Mapping(cache, position, size);
    }

    private void register(long address, long size, MapMode mode, @Nullable Mapping mapping) {
        byAddress
                .subMap(address, address + size)
                .clear(); // the operating system reuses the addresses of earlier mappings
        Map.Entry<Long, Mapping> before = byAddress.lowerEntry(address);
        if (before != null && before.getKey() + before.getValue().size > address) {
            byAddress.remove(before.getKey());
        }
        if (mapping != null && size > 0 && mode == MapMode.READ_WRITE) {
            byAddress.put(address, mapping);
        }
    }

    /**
     * Schedules a periodic search for writes to mappings, so that the disk writes them back even if the program never
     * calls {@code force}.
     */
    private void scheduleCollection() {
        if (!isCollectionScheduled) {
            isCollectionScheduled = true;
            files.services.after(COLLECT_NANOS, () -> {
                isCollectionScheduled = false;
                if (!caches.isEmpty()) {
                    collectAll();
                    scheduleCollection();
                }
            });
        }
    }

    void collectAll() {
        caches.values().forEach(cache -> cache.file.collect(0, Long.MAX_VALUE));
    }

    /** Makes the pages of a range of memory durable, as {@code msync} does. */
    void force(long address, long length) throws IOException {
        Map.Entry<Long, Mapping> entry = byAddress.floorEntry(address);
        if (entry != null && address < entry.getKey() + entry.getValue().size && !entry.getValue().isUnmapped) {
            Mapping mapping = entry.getValue();
            long from = mapping.position + address - entry.getKey();
            files.run(() -> {
                mapping.cache.file.sync(from, from + length);
                files.activities.record(Activity.Kind.SYNC, mapping.cache.file, from, length);
            });
        }
    }

    /** Syncs all mapped files. */
    void forceAll() throws IOException {
        files.run(() -> {
            for (PageCache cache : caches.values()) {
                cache.file.sync();
            }
        });
    }

    private void unmap(@Nullable Mapping mapping) {
        if (mapping == null || mapping.isUnmapped) {
            return;
        }
        mapping.isUnmapped = true;
        if (--mapping.cache.users == 0 && caches.remove(mapping.cache.file.id(), mapping.cache)) {
            try {
                mapping.cache.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Passes all data written through mappings to the disk, and frees the memory. Called when the process has ended. */
    void close() throws IOException {
        unmappings.forEach(unmapping -> unmapping.action = null);
        unmappings.clear();
        for (PageCache cache : caches.values()) {
            cache.close();
        }
        caches.clear();
    }
}
