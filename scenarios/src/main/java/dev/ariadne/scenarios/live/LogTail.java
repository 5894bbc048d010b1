package dev.ariadne.scenarios.live;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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
        Optional<Path> last = MoreFiles.listFiles(data).stream()
                .filter(file -> file.getFileName().toString().startsWith(SEGMENT))
                .max(Comparator.comparing(Path::toString));
        if (last.isPresent()) {
            long end = end(Files.readAllBytes(last.get()));
            try (FileChannel file = FileChannel.open(last.get(), StandardOpenOption.WRITE)) {
                file.truncate(Math.max(end / 2, end - bytes));
            }
        }
    }

    /** Returns the position after the last non-zero byte, because the file may be preallocated with zeros. */
    private static long end(byte[] all) {
        int end = all.length;
        while (end > 0 && all[end - 1] == 0) {
            end--;
        }
        return end;
    }
}
