package chain;

import chain.Snapshot.Piece;
import dev.ariadne.host.Host;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Copies a state from a member to its successor, in pieces that fit into a message.
 *
 * <p>The receiver requests one piece at a time, repeats its request at each tick, and ignores every piece except the next one. It keeps the pieces in
 * memory until it has them all, so it begins again after a crash. A sender that has crashed takes a new snapshot. Within an epoch, two snapshots with
 * the same sequence number are equal, so the receiver begins again only if that number has grown.
 */
final class Transfer {
    private final Host host;

    /** Identifies this boot. A node that has lost its directory must not install a snapshot that is older than the lost state. */
    private final String nonce;

    private Snapshot outgoing; // null unless the successor is copying it
    private String outgoingNonce;
    private State incoming;
    private int received; // the number of items in incoming

    Transfer(Host host) {
        this.host = host;
        nonce = Long.toHexString(host.draws("nonce").nextLong());
        reset();
    }

    /** Abandons the transfers in both directions. */
    void reset() {
        outgoing = null;
        restart(-1);
    }

    private void restart(long seq) {
        incoming = new State();
        incoming.seq = seq;
        received = 0;
    }

    /** Returns the request for the next piece. */
    String request() {
        return nonce + " " + received;
    }

    boolean hasSnapshotFor(String request) {
        return outgoing != null && request.startsWith(outgoingNonce + " ");
    }

    /** Sends the requested piece, with the sequence number of its snapshot. */
    void respond(String request, State state, BiConsumer<Long, String> send) {
        String[] parts = request.split(" ", 2);
        if (!hasSnapshotFor(request)) {
            outgoing = state.snapshot();
            outgoingNonce = parts[0];
        }
        int chars = host.buggify("small piece") ? 0 : Snapshot.PIECE_CHARS;
        Piece piece = outgoing.piece(Integer.parseInt(parts[1]), chars);
        send.accept(outgoing.seq(), outgoingNonce + " " + piece.text());
    }

    /** Forgets the snapshot once the successor has reached its sequence number. */
    void releaseUpTo(long seq) {
        if (outgoing != null && outgoing.seq() <= seq) {
            outgoing = null;
        }
    }

    /** Adds a piece if it is the next one, and then either requests another piece or installs the whole state. */
    void receive(long seq, String text, Runnable requestNext, Consumer<State> install) {
        String[] parts = text.split(" ", 2);
        Piece piece = Piece.of(parts[1]);
        if (!parts[0].equals(nonce) || seq < incoming.seq) {
            return;
        }
        if (seq > incoming.seq) {
            restart(seq);
        }
        if (piece.start() == received) {
            incoming.add(piece.items());
            received = piece.end();
            host.sometimes("a state arrives in several pieces", piece.start() > 0 && piece.isLast());
            if (piece.isLast()) {
                install.accept(incoming);
                restart(-1);
            } else {
                requestNext.run();
            }
        }
    }
}
