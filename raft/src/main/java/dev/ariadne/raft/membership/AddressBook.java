package dev.ariadne.raft.membership;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contacts of the members. Like the {@link Configuration}, an address book is the result of applying the membership
 * changes in a prefix of the log. A node that restarts or joins therefore finds its peers without manual configuration.
 * Immutable.
 *
 * @param format the version of the application's entries and snapshots that every member must understand. It starts at
 *     0, and a membership change can only raise it. A node that does not know a format cannot decode the change that
 *     raises it or any later snapshot, so that node stops before it can misread the data.
 */
public record AddressBook(SortedMap<NodeId, Contact> contacts, int format) {
    /** The highest format that this version of the library understands. */
    public static final int FORMAT_MAX = 2;

    public static final AddressBook EMPTY = new AddressBook(new TreeMap<>());

    public AddressBook {
        checkArgument(format >= 0 && format <= FORMAT_MAX, "the format must be 0 to %s, not %s", FORMAT_MAX, format);
        contacts = Collections.unmodifiableSortedMap(new TreeMap<>(contacts));
    }

    /** Creates an address book with format 0. */
    public AddressBook(SortedMap<NodeId, Contact> contacts) {
        this(contacts, 0);
    }

    /** Returns an address book with a single contact. */
    public static AddressBook of(NodeId id, Contact contact) {
        return EMPTY.with(id, contact);
    }

    /** Returns the contact of a member, or null if none was ever recorded. */
    public @Nullable Contact get(NodeId id) {
        return contacts.get(id);
    }

    /** Returns a copy of this address book with the given contact added or replaced. */
    public AddressBook with(NodeId id, Contact contact) {
        TreeMap<NodeId, Contact> all = new TreeMap<>(contacts);
        all.put(id, contact);
        return new AddressBook(all, format);
    }

    /**
     * Returns the address book after a membership change: the contacts in {@code change} are merged in, and nodes that
     * are not in {@code members} are dropped. A member's incarnation can be set only once. To replace a member under
     * the same ID, remove it first and then add the replacement.
     */
    public AddressBook after(AddressBook change, Collection<NodeId> members) {
        TreeMap<NodeId, Contact> all = new TreeMap<>(contacts);
        change.contacts.forEach((id, contact) -> all.merge(id, contact, Contact::after));
        all.keySet().retainAll(members);
        return new AddressBook(all, Math.max(format, change.format));
    }

    @Override
    public String toString() {
        return "AddressBook[contacts=" + contacts + (format == 0 ? "" : ", format=" + format) + "]";
    }
}
