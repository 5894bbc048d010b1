package dev.ariadne.raft.storage;

import dev.ariadne.raft.log.EntryId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The names of the files on a disk. Files are ordered by the numbers in their names, never by comparing text. */
final class FileNames {
    /** The suffix of a file that this node is still writing. */
    static final String TEMPORARY = ".tmp";

    /** The suffix of a snapshot that is still being received. */
    static final String PARTIAL = ".part";

    private static final String SEGMENT = "wal-";
    private static final String SNAPSHOT = "snapshot-";

    /** The number of hexadecimal digits in each number. */
    private static final int DIGITS = 16;

    private static final Comparator<EntryId> BY_INDEX =
            Comparator.comparingLong(EntryId::index).thenComparingLong(EntryId::term);

    private FileNames() {}

    static String segment(long sequence) {
        return SEGMENT + HexFormat.of().toHexDigits(sequence);
    }

    static String snapshot(EntryId last) {
        HexFormat hex = HexFormat.of();
        return SNAPSHOT + hex.toHexDigits(last.index()) + "-" + hex.toHexDigits(last.term());
    }

    /** Returns the sequence numbers of the segment files, in ascending order. */
    static List<Long> segments(List<String> files) {
        List<Long> sequences = new ArrayList<>();
        for (String name : files) {
            int end = SEGMENT.length() + DIGITS;
            if (name.length() == end && name.startsWith(SEGMENT) && isNumber(name, SEGMENT.length())) {
                sequences.add(HexFormat.fromHexDigitsToLong(name, SEGMENT.length(), end));
            }
        }
        sequences.sort(Comparator.naturalOrder());
        return sequences;
    }

    /** Returns the last entries of the snapshot files, in ascending order of index. */
    static List<EntryId> snapshots(List<String> files) {
        List<EntryId> snapshots = new ArrayList<>();
        for (String name : files) {
            int dash = SNAPSHOT.length() + DIGITS;
            int end = dash + 1 + DIGITS;
            if (name.length() == end
                    && name.startsWith(SNAPSHOT)
                    && isNumber(name, SNAPSHOT.length())
                    && name.charAt(dash) == '-'
                    && isNumber(name, dash + 1)) {
                snapshots.add(new EntryId(
                        HexFormat.fromHexDigitsToLong(name, dash + 1, end),
                        HexFormat.fromHexDigitsToLong(name, SNAPSHOT.length(), dash)));
            }
        }
        snapshots.sort(BY_INDEX);
        return snapshots;
    }

    /** Whether the name has {@link #DIGITS} lower-case hexadecimal digits at {@code start}. */
    private static boolean isNumber(String name, int start) {
        for (int i = start; i < start + DIGITS; i++) {
            char c = name.charAt(i);
            if ((c < '0' || c > '9') && (c < 'a' || c > 'f')) {
                return false;
            }
        }
        return true;
    }

    /** Returns the files that hold a node's state: the newest snapshot, and then the segments in ascending order. */
    static List<String> needed(List<String> files) {
        List<EntryId> snapshots = snapshots(files);
        return Stream.concat(
                        snapshots.stream()
                                .skip(Math.max(0, snapshots.size() - 1))
                                .map(FileNames::snapshot),
                        segments(files).stream().map(FileNames::segment))
                .toList();
    }

    /** Returns the temporary and partial files. */
    static List<String> unfinished(List<String> files) {
        return files.stream()
                .filter(name -> name.endsWith(TEMPORARY) || name.endsWith(PARTIAL))
                .toList();
    }
}
