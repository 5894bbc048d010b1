package dev.ariadne.raft.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.base.Strings;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A file next to the log in which the host periodically records the commit index. A log that lost its last records
 * still looks valid on its own. The host detects the loss because the log then ends before the recorded index, which is
 * called the mark.
 *
 * <p>The file contains one line with a checksum. Its name starts with a dot, so it is not part of the node's
 * {@link dev.ariadne.raft.storage.FileDisk}. It is not synced, and a corrupt or missing file is ignored.
 */
@Internal
public final class CommittedMark implements Closeable {
    private static final String FILE = ".committed";
    private static final int DIGITS = 20;

    private final long incarnation;
    private final FileChannel file;
    private long written;

    private CommittedMark(long incarnation, FileChannel file) {
        this.incarnation = incarnation;
        this.file = file;
    }

    /** Opens the mark of a node for writing. */
    public static CommittedMark open(Path directory, Identity self) throws IOException {
        return new CommittedMark(self.incarnation(), PrivateFiles.open(directory.resolve(FILE), CREATE, WRITE));
    }

    /** Returns a lower bound for the commit index of the log in a directory, or zero if no valid mark exists. */
    public static long read(Path directory, Identity self) throws IOException {
        Path path = directory.resolve(FILE);
        if (!Files.exists(path)) {
            return 0;
        }
        String[] words = Files.readString(path, ISO_8859_1).split(" ", -1);
        boolean isWhole = words.length == 3 && line(words[0], words[1]).endsWith(" " + words[2]);
        return isWhole && Long.parseLong(words[0]) == self.incarnation() ? Long.parseLong(words[1]) : 0;
    }

    /** @param index the index of a committed entry that is durable in the log */
    public synchronized void write(long index) throws IOException {
        if (index > written && file.isOpen()) {
            file.write(ByteBuffer.wrap(line(number(incarnation), number(index)).getBytes(ISO_8859_1)), 0);
            written = index;
        }
    }

    /** Pads the number to a fixed width, so that each mark overwrites the previous one completely. */
    private static String number(long value) {
        return Strings.padStart(Long.toString(value), DIGITS, '0');
    }

    private static String line(String incarnation, String index) {
        String numbers = incarnation + " " + index;
        return numbers + " " + HexFormat.of().toHexDigits(Checksums.of(numbers)) + "\n";
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
