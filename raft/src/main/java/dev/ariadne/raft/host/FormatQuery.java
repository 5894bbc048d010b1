package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.io.OutputStream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A query for the highest {@linkplain AddressBook#format format} that a node accepts. It follows a {@link Roster}
 * request, and the response is one byte. A node that knows only format 0 closes the connection instead of responding.
 */
@Internal
public final class FormatQuery {
    static final int OPENING = 'A' << 24 | 'F' << 16 | 1;

    /** The responding node, and the highest format that it accepts. */
    public record Response(Identity from, int format) {}

    private FormatQuery() {}

    /**
     * Queries the node at an address.
     *
     * @param millisMax the timeout for connecting, and for each read of the response
     * @throws IOException if the node is unreachable
     */
    public static Response ask(Address address, Wire wire, int millisMax) throws IOException {
        return Roster.ask(address, wire, millisMax, (roster, talk) -> {
            talk.getOutputStream().write(new ByteWriter().int32(OPENING).toByteArray());
            return new Response(roster.from(), Math.max(0, talk.getInputStream().read()));
        });
    }

    static void answer(OutputStream out, Receiver receiver) throws IOException {
        out.write(receiver.formatMax());
    }
}
