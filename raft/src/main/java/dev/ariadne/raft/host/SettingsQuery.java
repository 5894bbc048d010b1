package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteWriter;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A query for the settings that all members must share. It follows a {@link Roster} request, and the response is a text
 * with its length. A node that runs an older version closes the connection instead of responding.
 */
@Internal
public final class SettingsQuery {
    static final int OPENING = 'A' << 24 | 'C' << 16 | 1;

    private SettingsQuery() {}

    /**
     * Returns the settings of the node at an address, or an empty string if the node does not report them.
     *
     * @throws IOException if the node is unreachable
     */
    public static String ask(Address address, Wire wire, int millisMax) throws IOException {
        return Roster.ask(address, wire, millisMax, (roster, talk) -> {
            talk.getOutputStream().write(new ByteWriter().int32(OPENING).toByteArray());
            try {
                return new DataInputStream(talk.getInputStream()).readUTF();
            } catch (EOFException olderVersion) {
                return "";
            }
        });
    }

    static void answer(OutputStream out, Receiver receiver) throws IOException {
        new DataOutputStream(out).writeUTF(receiver.sharedSettings());
    }
}
