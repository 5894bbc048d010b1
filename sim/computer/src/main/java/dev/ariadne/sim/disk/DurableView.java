package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A read-only view of a {@link SimDisk} after the worst possible power loss at some instant; see {@link
 * SimDisk#durableView}.
 */
@Internal
public final class DurableView {
    private final Map<String, SimFile> files;

    DurableView(Map<String, SimFile> files) {
        this.files = files;
    }

    /** The names of all files, in ascending order. */
    public List<String> list() {
        return new ArrayList<>(files.keySet());
    }

    public int size(String name) throws NoSuchFileException {
        return Math.toIntExact(existing(name).certainSize());
    }

    /**
     * Fills the buffer, starting at {@code position}. Returns the number of bytes read, which is smaller only at the
     * end of the file.
     */
    public int read(String name, long position, ByteBuffer into) throws NoSuchFileException {
        checkArgument(position >= 0, "position %s of %s is negative", position, name);
        SimFile file = existing(name);
        int count = (int) Math.min(into.remaining(), Math.max(0, file.certainSize() - position));
        file.readCertain(position, into, count);
        return count;
    }

    private SimFile existing(String name) throws NoSuchFileException {
        SimFile file = files.get(name);
        if (file == null) {
            throw new NoSuchFileException(name);
        }
        return file;
    }
}
