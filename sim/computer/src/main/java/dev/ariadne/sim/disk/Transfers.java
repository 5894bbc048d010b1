package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.host.HostContract;
import dev.ariadne.sim.disk.TimedDiskFault.Kind;
import dev.ariadne.sim.world.Mixer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Predicate;

/** The calls that read and change the contents of files, including the effects of faults on them. */
final class Transfers {
    private final DiskCalls calls;
    private final DiskClock clock;

    /** Matches the names that the program gives to files only after it has written them completely. */
    Predicate<String> complete = name -> false;

    Transfers(DiskCalls calls) {
        this.calls = calls;
        clock = calls.clock;
    }

    /** Returns the state of the medium at the given time. */
    Medium medium(long time) {
        return new Medium(calls.names, complete, time);
    }

    int read(SimFile file, String name, long position, ByteBuffer into) throws IOException {
        HostContract.checkPosition(position);
        int there = (int) Math.min(into.remaining(), Math.max(0, file.size() - position));
        long start = calls.begin("read", name);
        calls.collect(file, position, position + there);
        clock.end(DiskCall.READ, start, there);
        if (clock.meets(Kind.FAIL, DiskCall.READ, start)) {
            throw new IOException("read of " + name + " failed (injected)");
        }
        int count = there > 1 && clock.meets(Kind.SHORTEN, DiskCall.READ, start) ? part(there, start) : there;
        if (count > 0) {
            file.visible().read(position, into, count);
        }
        if (count > 0 && clock.mayMeet(Kind.MISDIRECT, DiskCall.READ, start)) {
            misdirect(file, position, into.slice(into.position() - count, count), start);
        }
        return count;
    }

    /** Replaces one sector of a read with data from a wrong location, if a sector is eligible. */
    private void misdirect(SimFile file, long position, ByteBuffer read, long start) {
        Medium.Misread misread = medium(start)
                .misread(file, position, read.remaining(), calls.world.draws("disk.misdirect", calls.diskId, start));
        if (misread != null && clock.meets(Kind.MISDIRECT, DiskCall.READ, start)) {
            read.put(misread.offset(), misread.found());
        }
    }

    int write(SimFile file, String name, long position, ByteBuffer from) throws IOException {
        int asked = from.remaining();
        HostContract.checkPosition(position);
        byte[] bytes = new byte[asked];
        from.get(from.position(), bytes);
        long start = calls.begin("write", name);
        calls.collect(file, position, position + asked);
        long end = clock.end(DiskCall.WRITE, start, asked);
        clock.note(Mixer.fold(Mixer.hash(bytes), position));
        if (clock.meets(Kind.FAIL, DiskCall.WRITE, start)) {
            throw new IOException("write to " + name + " failed (injected)");
        }
        if (asked == 0) {
            return 0;
        }
        boolean torn = asked > 1 && clock.meets(Kind.TEAR, DiskCall.WRITE, start);
        boolean isPart = torn || (asked > 1 && clock.meets(Kind.SHORTEN, DiskCall.WRITE, start));
        int count = fitting(file, name, position, isPart ? part(asked, start) : asked, start);
        file.write(start, end, position, count == asked ? bytes : Arrays.copyOf(bytes, count));
        calls.changed(file, end);
        calls.watches.modified(file);
        calls.heap.afterWrite(count);
        from.position(from.position() + count);
        if (torn) {
            throw new IOException("write to " + name + " failed after " + count + " bytes (injected)");
        }
        return count;
    }

    /** Implements {@link DiskFile#install}. It shares the image's whole pages where that is possible, and writes the other pages. */
    void install(SimFile file, String name, FileImage image) throws IOException {
        checkArgument(file.size() == 0 && !file.isUnsettled(), "%s is not a new file", name);
        truncate(file, name, image.size());
        boolean crashCanUndo = clock.earliest() > calls.world.now();
        int sharedLimit = crashCanUndo ? 0 : (int) (Math.min(image.size(), SparseBytes.NEAR_BYTES) / Inode.PAGE);
        BitSet shared = image.dataPagesBelow(sharedLimit);
        if (!shared.isEmpty()) {
            calls.attach(file, image, shared);
        }
        for (int page = image.nextDataPage(sharedLimit); page >= 0; page = image.nextDataPage(page + 1)) {
            write(file, name, (long) page * Inode.PAGE, ByteBuffer.wrap(image.page(page)));
        }
    }

    /** Returns how many bytes of a write fit on the disk. The result is at least one. */
    private int fitting(SimFile file, String name, long position, int count, long start) throws DiskFullException {
        long room = clock.room(start, calls::used);
        long limit = room == Long.MAX_VALUE ? Long.MAX_VALUE : file.size() + room;
        if (position >= limit) {
            throw clock.refused(name, start);
        }
        return (int) Math.min(count, limit - position);
    }

    /** Returns the number of bytes that a short read or write transfers. */
    private int part(int bytes, long start) {
        return 1 + calls.world.draws("disk.part", calls.diskId, start).nextInt(bytes - 1);
    }

    void truncate(SimFile file, String name, long size) throws IOException {
        HostContract.checkPosition(size);
        long start = calls.begin("truncate", name);
        calls.collect(file, size, Long.MAX_VALUE);
        long end = clock.end(DiskCall.WRITE, start, 0);
        clock.note(size);
        if (clock.meets(Kind.FAIL, DiskCall.WRITE, start)) {
            throw new IOException("truncation of " + name + " failed (injected)");
        }
        if (size > file.size() && size - file.size() > clock.room(start, calls::used)) {
            throw clock.refused(name, start);
        }
        file.truncate(start, end, size);
        calls.changed(file, end);
        calls.watches.modified(file);
    }
}
