package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.world.Mixer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Files mapped into memory: buffers filled from the file, from which the pages that the program has changed are written back when
 * somebody asks for them to be safe, or the process ends. Until then nothing else shows the changes, nor does a mapping show what is written
 * otherwise.
 */
final class Mappings {
    private static final int PAGE = 4096;

    private final SimFiles files;
    private final List<Mapping> writable = new ArrayList<>();

    Mappings(SimFiles files) {
        this.files = files;
    }

    /** Maps a range that the file has, inside a call of the disk. */
    MappedByteBuffer map(DiskContent open, long position, int size, boolean writesBack) throws IOException {
        writeBack(open.file.id());
        ByteBuffer memory = ByteBuffer.allocateDirect(size);
        DiskFile file = open.file.duplicate();
        file.peek(position, memory);
        memory.clear();
        // A view cannot be freed by the program, so that there is always something to write back.
        MappedByteBuffer view = (MappedByteBuffer) memory.duplicate();
        if (writesBack) {
            writable.add(new Mapping(view, memory, file, position));
        }
        return view;
    }

    boolean has(long file) {
        return writable.stream().anyMatch(mapping -> mapping.file.id() == file);
    }

    /** Syncs what a program has put into a buffer; where it is a part of one that is mapped, into all of them. */
    void forced(MappedByteBuffer buffer) throws IOException {
        List<Mapping> known =
                writable.stream().filter(mapping -> mapping.shows(buffer)).toList();
        if (!writable.isEmpty()) {
            files.run(() -> {
                for (Mapping mapping : known.isEmpty() ? writable : known) {
                    mapping.writeBack();
                    mapping.file.sync();
                }
            });
        }
    }

    /** Writes a buffer back that the program will not use any more. */
    void unmapped(MappedByteBuffer buffer) throws IOException {
        for (Mapping mapping : List.copyOf(writable)) {
            if (mapping.shows(buffer)) {
                files.run(mapping::writeBack);
                writable.remove(mapping);
            }
        }
    }

    /** Writes back all mappings, inside a call of the disk. */
    void writeBack() throws IOException {
        for (Mapping mapping : writable) {
            mapping.writeBack();
        }
    }

    /** Writes back all mappings of a file, inside a call of the disk. */
    void writeBack(long file) throws IOException {
        for (Mapping mapping : writable) {
            if (mapping.file.id() == file) {
                mapping.writeBack();
            }
        }
    }

    /** A buffer for a range of a file, of which the program has a view. */
    private static final class Mapping {
        final DiskFile file;
        private final MappedByteBuffer view;
        private final ByteBuffer memory;
        private final long position;

        /** A hash of each page as the file has it. */
        private final long[] written;

        Mapping(MappedByteBuffer view, ByteBuffer memory, DiskFile file, long position) {
            this.view = view;
            this.memory = memory;
            this.file = file;
            this.position = position;
            written = new long[(memory.capacity() + PAGE - 1) / PAGE];
            for (int page = 0; page < written.length; page++) {
                written[page] = Mixer.hash(page(page));
            }
        }

        @SuppressWarnings("ReferenceEquality") // buffers are equal if their bytes are
        boolean shows(MappedByteBuffer buffer) {
            return view == buffer;
        }

        /** Writes the pages that have changed since the last time, as far as the file still has them. */
        void writeBack() throws IOException {
            for (int page = 0; page < written.length; page++) {
                byte[] bytes = page(page);
                long hash = Mixer.hash(bytes);
                if (hash != written[page]) {
                    long from = position + (long) page * PAGE;
                    int there = file.peek(from, ByteBuffer.allocate(bytes.length));
                    ByteBuffer left = ByteBuffer.wrap(bytes, 0, there);
                    while (left.hasRemaining()) {
                        file.write(from + left.position(), left);
                    }
                    written[page] = hash;
                }
            }
        }

        private byte[] page(int page) {
            byte[] bytes = new byte[Math.min(PAGE, memory.capacity() - page * PAGE)];
            memory.get(page * PAGE, bytes);
            return bytes;
        }
    }
}
