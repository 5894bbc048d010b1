package dev.ariadne.raft.codec;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import java.nio.ByteBuffer;

/**
 * Encodes the addresses of members as the {@linkplain ConfChange#context context} of a membership change. The entries
 * that add the initial members to a newly formatted log have such contexts too.
 */
public final class AddressCodec {
    private AddressCodec() {}

    /** Returns the context for a change that adds or moves these members. */
    public static ByteBuffer encode(AddressBook addresses) {
        return RecordCodec.encode(addresses).buffer();
    }

    /**
     * Returns the addresses in a context, which are empty if the context is empty.
     *
     * @throws IllegalArgumentException if the context does not come from {@link #encode}
     */
    public static AddressBook decode(ByteBuffer context) {
        try {
            return RecordCodec.decodeAddressBook(Bytes.copyOf(context.duplicate()));
        } catch (CodecException e) {
            throw new IllegalArgumentException("the context does not contain addresses: " + e.getMessage(), e);
        }
    }
}
