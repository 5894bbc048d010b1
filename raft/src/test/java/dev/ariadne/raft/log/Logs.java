package dev.ariadne.raft.log;

import dev.ariadne.raft.membership.Configuration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Test fixtures for entries and logs. */
public final class Logs {
    /** Size of every {@link #entry} whose term and index are below 128. */
    static final int ENTRY_BYTES = 18;

    private static final int DATA_BYTES = 10;

    private static final Configuration CONFIGURATION = Configuration.of(1, 2, 3);

    private Logs() {}

    static Entry entry(long term, long index) {
        return Entry.normal(term, index, Bytes.wrap(new byte[DATA_BYTES]));
    }

    /** Returns entries of the given terms, starting at index {@code first}. */
    static List<Entry> entries(long first, long... terms) {
        List<Entry> entries = new ArrayList<>();
        for (long term : terms) {
            entries.add(entry(term, first + entries.size()));
        }
        return entries;
    }

    /** Returns a log on top of the given storage. The log applies only durable entries and has no size limit. */
    static RaftLog over(MemoryLog disk, long commit) {
        return new RaftLog(disk, commit, Long.MAX_VALUE, false);
    }

    static Snapshot snapshot(long term, long index) {
        return new Snapshot(new EntryId(term, index), CONFIGURATION);
    }

    /** Returns a durable log with entries of the given terms, starting at index 1. */
    static MemoryLog durable(long... terms) {
        return new MemoryLog(snapshot(0, 0), EntryId.ZERO, entries(1, terms));
    }

    /** Returns all logs, as sequences of non-decreasing terms, up to the given length and term. */
    public static List<long[]> all(int lengthMax, long termMax) {
        List<long[]> all = new ArrayList<>();
        all.add(new long[0]);
        for (int i = 0; i < all.size(); i++) {
            long[] log = all.get(i);
            for (long term = log.length == 0 ? 1 : log[log.length - 1];
                    term <= termMax && log.length < lengthMax;
                    term++) {
                long[] longer = Arrays.copyOf(log, log.length + 1);
                longer[log.length] = term;
                all.add(longer);
            }
        }
        return all;
    }
}
