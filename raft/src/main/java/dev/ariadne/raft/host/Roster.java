package dev.ariadne.raft.host;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.storage.Identity;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLException;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The membership that a member reports on request at its peer port. A joining node uses it to identify its cluster, and
 * a removed node uses it to learn of its removal.
 *
 * <p>The request is four bytes, sent instead of a handshake. The response is {@link PeerLink#WELCOME}, a length, the
 * cluster ID, node ID, incarnation, client port and membership, and a CRC-32C of these fields. A rejection has the same
 * form as for a handshake.
 *
 * @param from the responding node
 * @param clientPort its client port, or 0 if it serves no clients
 * @param membership the membership as of its last applied entry, in the form of snapshot metadata that ends at that
 *     entry
 */
@Internal
public record Roster(Identity from, int clientPort, Snapshot membership) {
    /** The whole request: magic and version. */
    static final int QUESTION = 'A' << 24 | 'Q' << 16 | 1;

    private static final int BYTES_MAX = 1 << 20;
    private static final int PORT_MAX = 0xffff;

    public Roster {
        checkArgument(
                clientPort >= 0 && clientPort <= PORT_MAX, "port must be between 0 and 65535, but is %s", clientPort);
    }

    /**
     * Requests the roster from the node at an address.
     *
     * @param wire plain TCP or TLS
     * @param millisMax the timeout for connecting, and for each read of the response
     * @throws IOException if there is no valid response; the one-line message gives the reason
     */
    public static Roster ask(Address address, Wire wire, int millisMax) throws IOException {
        return ask(address, wire, millisMax, (roster, talk) -> roster);
    }

    /**
     * A peer's roster, with the last vote or acknowledgement that it has seen from the requester. {@code promised} is
     * null if the peer does not report it, as is the case with older versions.
     */
    public record Memory(Roster roster, @Nullable Promised promised) {}

    /**
     * Like {@link #ask(Address, Wire, int)}, for a starting node that also needs the last vote or acknowledgement that
     * the peer has seen from it.
     *
     * @param self the requesting node
     */
    public static Memory ask(Address address, Wire wire, int millisMax, Identity self) throws IOException {
        return ask(address, wire, millisMax, (roster, talk) -> new Memory(roster, PromiseQuery.ask(talk, self)));
    }

    /** Asks the node at an address to commit the incarnation of {@code self}. Only a leader acts on the request. */
    public static void register(Address address, Wire wire, int millisMax, Identity self) throws IOException {
        Notice.send(Notice.REGISTRATION, self, address, wire, millisMax);
    }

    /** Reports to the node at an address that {@code self} has a full or hung disk. */
    public static void reportUnwritable(Address address, Wire wire, int millisMax, Identity self) throws IOException {
        Notice.send(Notice.UNWRITABLE, self, address, wire, millisMax);
    }

    /** A further exchange on the same connection. */
    interface FollowUp<T> {
        T from(Roster roster, Socket talk) throws IOException;
    }

    static <T> T ask(Address address, Wire wire, int millisMax, FollowUp<T> followUp) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address.resolve(), millisMax);
            socket.setSoTimeout(millisMax);
            Socket talk = wire.dialled(socket);
            talk.getOutputStream().write(new ByteWriter().int32(QUESTION).toByteArray());
            DataInputStream in = new DataInputStream(talk.getInputStream());
            if (in.readUnsignedByte() == PeerLink.REFUSED) {
                throw new IOException(new String(in.readNBytes(PeerLink.REFUSAL_BYTES_MAX), UTF_8));
            }
            int length = in.readInt();
            if (length < Integer.BYTES || length > BYTES_MAX) {
                throw new CodecException("invalid roster length: " + length + " bytes");
            }
            Roster roster = decode(in.readNBytes(length));
            String objection = wire.objection(talk, roster.from().nodeId());
            if (objection != null) {
                throw new IOException(objection);
            }
            return followUp.from(roster, talk);
        } catch (CodecException e) {
            throw new IOException("the peer at " + address + " is not a node of this version: " + e.getMessage(), e);
        } catch (SSLException e) {
            throw new IOException("at " + address + ": no secure connection: " + Wire.reason(e), e);
        } catch (IOException | IllegalArgumentException e) {
            String reason = e.getMessage() == null ? "the connection was closed" : e.getMessage();
            throw new IOException("at " + address + ": " + reason, e);
        }
    }

    /** Encodes the whole response. */
    byte[] encode() {
        ByteWriter out = new ByteWriter().int8(PeerLink.WELCOME).int32(0);
        int start = out.length();
        out.int64(from.clusterId());
        RecordCodec.write(out, from.nodeId());
        out.int64(from.incarnation()).int32(clientPort);
        RecordCodec.write(out, membership);
        out.int32(Checksums.of(out.array(), start, out.length()));
        out.setInt32(Byte.BYTES, out.length() - start);
        return out.toByteArray();
    }

    /** Decodes the part of a response that follows the length. */
    static Roster decode(byte[] bytes) throws CodecException {
        int end = bytes.length - Integer.BYTES;
        if (end < 0 || new ByteReader(bytes, end, bytes.length).int32("checksum") != Checksums.of(bytes, 0, end)) {
            throw new CodecException("a roster does not match its checksum");
        }
        ByteReader in = new ByteReader(bytes, 0, end);
        long clusterId = in.int64("cluster id");
        Identity from = new Identity(clusterId, RecordCodec.readNodeId(in), in.natural("incarnation"));
        int clientPort = in.int32("client port");
        if (clientPort < 0 || clientPort > PORT_MAX) {
            throw new CodecException("the roster has an invalid client port " + clientPort);
        }
        Roster roster = new Roster(from, clientPort, RecordCodec.readSnapshot(in));
        in.end();
        return roster;
    }
}
