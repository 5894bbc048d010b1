package dev.ariadne.scenarios.live;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Truncates the end of a node's log, to imitate a disk that acknowledged writes and then lost them. */
final class LogTail {
    private static final String SEGMENT = "wal-";

    /** The files that record the commit index and the peers' acknowledgements. They would reveal the truncation. */
    private static final List<String> NOTES = List.of(".committed", ".promised");

    private LogTail() {}

    /**
     * Removes the given number of bytes from the end of the last segment, but at most half of its data. Also deletes
     * {@link #NOTES}. The node must be down.
     */
    static void cut(Path data, int bytes) throws IOException {
        for (String note : NOTES) {
            Files.deleteIfExists(data.resolve(note));
        }
        Optional<Path> last;
        try (Stream<Path> files = Files.list(data)) {
            last = files.filter(file -> file.getFileName().toString().startsWith(SEGMENT))
                    .max(Comparator.comparing(Path::toString));
        }
        if (last.isPresent()) {
            try (FileChannel file = FileChannel.open(last.get(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                long end = end(file);
                file.truncate(Math.max(end / 2, end - bytes));
            }
        }
    }

    /** Returns the position after the last non-zero byte, because the file may be preallocated with zeros. */
    private static long end(FileChannel file) throws IOException {
        ByteBuffer all = ByteBuffer.allocate((int) file.size());
        int end = 0;
        for (int n = file.read(all); n > 0; n = file.read(all)) {
            end += n;
        }
        while (end > 0 && all.get(end - 1) == 0) {
            end--;
        }
        return end;
    }
}
