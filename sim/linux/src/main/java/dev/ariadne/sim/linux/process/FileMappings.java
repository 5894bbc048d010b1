package dev.ariadne.sim.linux.process;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.file.DiskInode;
import dev.ariadne.sim.linux.file.MappedFile;
import dev.ariadne.sim.linux.file.RegularFile;
import dev.ariadne.sim.linux.time.Clock;
import dev.ariadne.sim.linux.tracer.Memory;
import dev.ariadne.sim.linux.tracer.MemoryFile;
import dev.ariadne.sim.linux.tracer.Region;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Maps files into processes. All mappings of a file on the disk, shared or private, map one real file in memory. The real kernel therefore
 * knows which part of which file an address shows, even after {@code munmap}, {@code mremap} and {@code fork}.
 */
public final class FileMappings {
    static final int PROT_READ = 1;
    static final int PROT_WRITE = 2;
    static final int MAP_SHARED = 1;

    private static final int MAP_ANONYMOUS = 0x20;
    private static final int MAP_LOCKED = 0x2000;
    private static final int MAP_POPULATE = 0x8000;

    /** Changed pages become unsynced writes this often. The disk then writes them back like any other write. */
    private static final long COLLECTION_PERIOD_NANOS = 5 * Clock.SECOND;

    private static final int SWEEP_FILES_MIN = 64;

    /** The arguments of {@code mmap}, without the descriptor. */
    public record Request(long address, long length, int protection, int flags, long offset) {
        public boolean isShared() {
            return (flags & MAP_SHARED) != 0;
        }

        boolean changesFile() {
            return isShared() && (protection & PROT_WRITE) != 0;
        }
    }

    private final Kernel kernel;

    /** The mapped files of the disk, by the number of their inode. */
    private final Map<Long, MappedFile> files = new TreeMap<>();

    private int sweepAtFiles = SWEEP_FILES_MIN;
    private boolean isCollectionScheduled;

    public FileMappings(Kernel kernel) {
        this.kernel = kernel;
    }

    public long map(Task task, RegularFile file, Request request) throws IOException {
        Errno.EINVAL.unless(request.length > 0 && request.offset >= 0 && request.offset % Memory.PAGE == 0);
        Errno.EACCES.unless(OpenFlags.reads(file.flags) && (OpenFlags.writes(file.flags) || !request.changesFile()));
        // The real file has the same access mode, so that the real kernel decides about mprotect.
        int access = file.flags & OpenFlags.O_ACCMODE;
        Path real = file.realFile();
        if (real != null) {
            return mapReal(task, real, access, request);
        } else if (file.inode instanceof DiskInode inode) {
            MappedFile mapped = shared(inode);
            extend(mapped, request.offset + request.length, request.changesFile());
            task.process.mapsDiskFiles = true;
            return mapReal(task, mapped.memory.path, access, request);
        } else if ("/dev/zero".equals(file.inode.path())) {
            return task.realCall(
                    "mmap", request.address, request.length, request.protection, request.flags | MAP_ANONYMOUS, -1);
        }
        Errno.ENODEV.unless(file.inode.type() == Stat.S_IFREG);
        try (MemoryFile copy = kernel.tracer.newMemoryFile()) {
            file.copyTo(copy, request.offset, request.length + Memory.PAGE);
            return mapReal(task, copy.path, access, request);
        }
    }

    static long mapReal(Task task, Path file, int access, Request request) throws IOException {
        task.checkAlive();
        int flags = request.flags & ~(MAP_LOCKED | MAP_POPULATE); // these would allocate real memory for holes
        return Errno.check(task.kernel.tracer.map(
                task.realId,
                task.process.memory,
                file,
                request.address,
                request.length,
                request.protection,
                flags,
                access,
                request.offset));
    }

    private MappedFile shared(DiskInode inode) throws IOException {
        MappedFile mapped = files.get(inode.number());
        if (mapped == null) {
            if (files.size() >= sweepAtFiles) {
                releaseUnmapped();
            }
            mapped = MappedFile.share(inode, kernel.tracer);
            files.put(inode.number(), mapped);
        }
        return mapped;
    }

    private void extend(MappedFile file, long end, boolean mayWrite) throws IOException {
        file.extend(end, mayWrite);
        if (mayWrite && !isCollectionScheduled) {
            scheduleCollection();
        }
    }

    private void scheduleCollection() {
        isCollectionScheduled = true;
        kernel.clock.at(kernel.clock.after(COLLECTION_PERIOD_NANOS), () -> {
            isCollectionScheduled = false;
            try {
                releaseUnmapped();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            files.values().forEach(MappedFile::collectAll);
            if (files.values().stream().anyMatch(MappedFile::isWritable)) {
                scheduleCollection();
            }
        });
    }

    private void releaseUnmapped() throws IOException {
        Set<Integer> inUse = new HashSet<>();
        for (LinuxProcess process : kernel.processes.values()) {
            if (process.mapsDiskFiles) {
                process.regions().forEach(region -> inUse.add(region.memoryFile()));
            }
        }
        for (Iterator<MappedFile> all = files.values().iterator(); all.hasNext(); ) {
            MappedFile file = all.next();
            if (!inUse.contains(file.memory.number)) {
                all.remove();
                file.release();
            }
        }
        sweepAtFiles = Math.max(SWEEP_FILES_MIN, 2 * files.size());
    }

    private Optional<MappedFile> fileOf(Region region) {
        int number = region.memoryFile();
        return files.values().stream()
                .filter(file -> file.memory.number == number)
                .findFirst();
    }

    /** Must be called after {@code mprotect} has permitted writing. */
    public void madeWritable(LinuxProcess process, long address, long length) throws IOException {
        if (!files.values().stream().allMatch(MappedFile::isWritable)) {
            remapped(process, address, length);
        }
    }

    /** Must be called after {@code mremap}, which may have enlarged a mapping. */
    public void remapped(LinuxProcess process, long address, long length) throws IOException {
        for (Region region : overlapping(process, address, length)) {
            Optional<MappedFile> file = fileOf(region);
            if (file.isPresent()) {
                extend(file.get(), region.positionOf(region.end()), region.isShared() && region.isWritable());
            }
        }
    }

    private static List<Region> overlapping(LinuxProcess process, long address, long length) throws IOException {
        return process.regions().stream()
                .filter(region -> region.overlaps(address, address + length))
                .toList();
    }

    /** Implements {@code msync} with MS_SYNC. */
    public void sync(LinuxProcess process, long address, long length) throws IOException {
        for (Region region : process.mapsDiskFiles ? overlapping(process, address, length) : List.<Region>of()) {
            Optional<MappedFile> file = fileOf(region);
            if (file.isPresent() && region.isShared()) {
                long from = region.positionOf(Math.max(address, region.start()));
                file.get().sync(from, region.positionOf(Math.min(address + length, region.end())));
            }
        }
    }
}
