package dev.ariadne.kvstore.host;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.file.Files.getPosixFilePermissions;
import static java.nio.file.Files.mismatch;

import dev.ariadne.kvstore.internal.http.AccessControl;
import dev.ariadne.kvstore.internal.http.BrowserGuard;
import dev.ariadne.kvstore.internal.http.ServerSecurity;
import dev.ariadne.kvstore.internal.http.Tokens;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Pem;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A node's TLS and authentication settings: the credentials that it presents, and those that it requires from peers and
 * clients.
 */
public final class Security {
    /** No TLS and no authentication. With these settings, a node may only listen on loopback. */
    public static final Security NONE = of();

    /**
     * The files that contain the settings. All files except the token files are in PEM format. Any path may be null.
     *
     * @param peerCert the certificate presented to other nodes; it must contain the name {@code node-ID}
     * @param peerKey the private key of {@code peerCert}
     * @param peerCa the CA that signs the peer certificates of all nodes
     * @param tlsCert the certificate presented to clients; it must contain the host name that they use. If
     *     {@code clientCa} is set, the node also presents it as a client certificate to other nodes.
     * @param tlsKey the private key of {@code tlsCert}
     * @param tlsCa the CA that signs the {@code tlsCert} of all nodes, used when forwarding requests; null for the JDK
     *     trust store
     * @param clientCa the CA that signs client certificates. A client with such a certificate needs no token.
     * @param tokens the bearer tokens of clients
     * @param adminTokens the bearer tokens of administrators
     * @param insecure whether the node may start with unsafe settings, such as a non-loopback address without
     *     authentication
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
     * Loads the settings from the files.
     *
     * @throws IOException with a one-line message if a file is unreadable or invalid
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
     * Checks that the settings are safe, unless {@code insecure} is set.
     *
     * @throws IOException with a one-line message that names the missing options
     */
    void requireFor(Address others, Address clientsAddress) throws IOException {
        List<Risk> risks = files.insecure() ? List.of() : risks(others, clientsAddress);
        if (!risks.isEmpty()) {
            throw new IOException(risks.get(0).danger() + ": " + risks.get(0).remedy() + ", or pass --insecure");
        }
    }

    /** Returns one line for each unsafe setting that {@code insecure} permits. */
    List<String> warnings(Address others, Address clientsAddress) {
        return risks(others, clientsAddress).stream()
                .map(risk -> "--insecure permits an unsafe setting: " + risk.danger() + "; " + risk.remedy())
                .toList();
    }

    private record Risk(String danger, String remedy) {}

    private List<Risk> risks(Address others, Address clientsAddress) {
        List<Risk> risks = new ArrayList<>();
        if (peers == null && !isLoopback(others)) {
            risks.add(new Risk(
                    "listening at " + others + " would let any host connect as a cluster member",
                    "set --peer-cert, --peer-key and --peer-ca"));
        }
        if (!isLoopback(clientsAddress)) {
            if (users.isEmpty() && !asksForCertificates()) {
                risks.add(new Risk(
                        "listening at " + clientsAddress + " would let any host read and write",
                        "set --tls-cert and --tls-key, and either --token-file or --client-ca"));
            }
            if (clients == null && access.token() != null) {
                risks.add(new Risk(
                        "listening at " + clientsAddress + " would send tokens over the network without TLS",
                        "set --tls-cert and --tls-key"));
            }
        }
        for (Path secret : new LinkedHashSet<>(
                Arrays.asList(files.peerKey(), files.tlsKey(), files.tokens(), files.adminTokens()))) {
            if (secret != null && isReadableByAll(secret)) {
                risks.add(new Risk("the mode of " + secret + " lets all users read that secret", "use chmod o-rw"));
            }
        }
        return risks;
    }

    private static boolean isReadableByAll(Path file) {
        try {
            return getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    private static boolean isLoopback(Address address) {
        InetAddress resolved = address.resolve().getAddress();
        return resolved != null && resolved.isLoopbackAddress();
    }

    /** Returns the connection settings for Raft traffic between nodes. */
    Wire wire() {
        return peers == null ? Wire.PLAIN : Wire.tls(peers);
    }

    /** Returns the TLS context for serving clients, or null for plain HTTP. */
    @Nullable
    SSLContext clients() {
        return clients;
    }

    /** Returns whether the node requests client certificates. */
    private boolean asksForCertificates() {
        return files.clientCa() != null;
    }

    /** Returns the settings of an HTTP server that listens at the given address. */
    @Internal
    public ServerSecurity forServerAt(Address address) {
        boolean isLoopback = isLoopback(address);
        AccessControl control = new AccessControl(users, administrators, asksForCertificates(), isLoopback);
        boolean checksHost = isLoopback && clients == null && !files.insecure();
        BrowserGuard browsers = checksHost ? BrowserGuard.onLoopback(address.host()) : BrowserGuard.ANY_HOST;
        return new ServerSecurity(clients, asksForCertificates(), control, browsers);
    }

    /** Returns the credentials for requests to other nodes, which are assumed to have the same settings. */
    Access access() {
        return access;
    }

    /**
     * Like {@link #access()}, but also accepts a server certificate that names {@code node-ID} but not the server's
     * address. This applies only if the CA that signs the server certificates also signs the peer certificates. Another
     * CA might sign a {@code node-1} certificate for any cluster.
     *
     * @param nodes returns a node's client address
     */
    Access accessTo(Function<NodeId, @Nullable Address> nodes) throws IOException {
        return files.haveOneAuthority()
                ? new Access(Pem.context(files.shownAsClient(), files.tlsKey(), files.tlsCa(), nodes), access.token())
                : access;
    }
}
