package dev.ariadne.raft.log;

import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;

/**
 * The metadata of a snapshot. The contents are stored in a file and transferred in chunks.
 *
 * @param last the last entry that the snapshot includes
 * @param configuration the configuration as of that entry
 * @param addresses the contacts of the members as of that entry
 */
public record Snapshot(EntryId last, Configuration configuration, AddressBook addresses) {
    /** The empty snapshot before the first log entry. */
    public static final Snapshot NOTHING = new Snapshot(EntryId.ZERO, Configuration.EMPTY);

    /** Creates the metadata without an address book, for applications that track addresses elsewhere. */
    public Snapshot(EntryId last, Configuration configuration) {
        this(last, configuration, AddressBook.EMPTY);
    }

    public long index() {
        return last.index();
    }
}
