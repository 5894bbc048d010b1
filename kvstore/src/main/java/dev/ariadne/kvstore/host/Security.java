package dev.ariadne.kvstore.host;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.file.Files.mismatch;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Pem;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** How a node is protected from whoever can reach it: what it asks of other nodes and of clients, and what it shows them. */
public final class Security {
    /** Nothing is asked of anybody; for loopback alone. */
    public static final Security NONE = of();

    /**
     * Where that is said. All are PEM files but for the tokens; null for none.
     *
     * @param peerCert shown to other nodes, for the name {@code node-ID}
     * @param peerKey its key
     * @param peerCa who signs those of all nodes
     * @param tlsCert shown to clients, for the host they know; and, with clientCa, to other nodes as a client
     * @param tlsKey its key
     * @param tlsCa who signs those of all nodes, as nodes ask each other; null for whom the Java runtime believes
     * @param clientCa who signs those of clients, which then need no token
     * @param tokens of clients
     * @param adminTokens of administrators
     * @param insecure whether to listen to more than this machine even without
     */
    public record Files(
            @Nullable Path peerCert,
            @Nullable Path peerKey,
            @Nullable Path peerCa,
            @Nullable Path tlsCert,
            @Nullable Path tlsKey,
            @Nullable Path tlsCa,
            @Nullable Path clientCa,
            @Nullable Path tokens,
            @Nullable Path adminTokens,
            boolean insecure) {
        public Files {
            boolean hasPeers = peerCert != null;
            checkArgument(
                    (peerKey != null) == hasPeers && (peerCa != null) == hasPeers,
                    "--peer-cert, --peer-key and --peer-ca must be used together");
            checkArgument((tlsCert != null) == (tlsKey != null), "--tls-cert and --tls-key must be used together");
            checkArgument(tlsCert != null || tlsCa == null, "--tls-ca requires --tls-cert");
            checkArgument(tlsCert != null || clientCa == null, "--client-ca requires --tls-cert");
        }

        private @Nullable Path shownAsClient() {
            return clientCa == null ? null : tlsCert;
        }

        private boolean haveOneAuthority() throws IOException {
            return peerCa != null && tlsCa != null && mismatch(peerCa, tlsCa) < 0;
        }
    }

    private final Files files;
    private final @Nullable SSLContext peers;
    private final @Nullable SSLContext clients;

    private final Tokens users;
    private final Tokens administrators;
    private final Access access;

    private Security(
            Files files,
            @Nullable SSLContext peers,
            @Nullable SSLContext clients,
            Tokens users,
            Tokens administrators,
            Access access) {
        this.files = files;
        this.peers = peers;
        this.clients = clients;

        this.users = users;
        this.administrators = administrators;
        this.access = access;
    }

    private static Security of() {
        Files none = new Files(null, null, null, null, null, null, null, null, null, false);
        return new Security(none, null, null, Tokens.NONE, Tokens.NONE, Access.OPEN);
    }

    /**
     * Reads the files.
     *
     * @throws IOException with one line, if a file is not what it should be
     */
    public static Security of(Files files) throws IOException {
        boolean isTls = files.tlsCert() != null;
        Tokens users = files.tokens() == null ? Tokens.NONE : Tokens.read(files.tokens());
        Tokens administrators = files.adminTokens() == null ? Tokens.NONE : Tokens.read(files.adminTokens());
        Tokens own = administrators.isEmpty() ? users : administrators;
        SSLContext asClient = isTls ? Pem.context(files.shownAsClient(), files.tlsKey(), files.tlsCa()) : null;
        return new Security(
                files,
                files.peerCert() == null ? null : Pem.context(files.peerCert(), files.peerKey(), files.peerCa()),
                isTls ? Pem.context(files.tlsCert(), files.tlsKey(), files.clientCa()) : null,
                users,
                administrators,
                new Access(asClient, own.isEmpty() ? null : own.first()));
    }

    /**
     * Refuses to listen to more than this machine unless who comes is asked who it is.
     *
     * @throws IOException with one line that says what is missing
     */
    void requireFor(Address others, Address clientsAddress) throws IOException {
        if (!files.insecure() && peers == null && !isLoopback(others)) {
            throw new IOException("listening at " + others + " would let any host connect as a cluster member: set --peer-cert,"
                    + " --peer-key and --peer-ca, or pass --insecure");
        }
        if (!files.insecure() && users.isEmpty() && !asksForCertificates() && !isLoopback(clientsAddress)) {
            throw new IOException("listening at " + clientsAddress + " would let any host read and write: set --token-file, or"
                    + " --tls-cert, --tls-key and --client-ca, or pass --insecure");
        }
    }

    private static boolean isLoopback(Address address) {
        InetAddress resolved = address.resolve().getAddress();
        return resolved != null && resolved.isLoopbackAddress();
    }

    /** What nodes talk over. */
    Wire wire() {
        return peers == null ? Wire.PLAIN : Wire.tls(peers);
    }

    /** What clients are served with; null for plain HTTP. */
    @Nullable
    SSLContext clients() {
        return clients;
    }

    /** Whether clients are asked for certificates. They need not have one: a token will do. */
    boolean asksForCertificates() {
        return files.clientCa() != null;
    }

    AccessControl access(Address clientsAddress) {
        return new AccessControl(users, administrators, asksForCertificates(), isLoopback(clientsAddress));
    }

    /** How to ask other nodes, which have the same protection. */
    Access access() {
        return access;
    }

    /**
     * The same, knowing where they serve clients. A certificate that makes its holder a node among nodes needs no address then; one of
     * another authority does, since that may sign for a {@code node-1} of any cluster.
     */
    Access accessTo(Function<NodeId, @Nullable Address> nodes) throws IOException {
        return files.haveOneAuthority()
                ? new Access(Pem.context(files.shownAsClient(), files.tlsKey(), files.tlsCa(), nodes), access.token())
                : access;
    }
}
