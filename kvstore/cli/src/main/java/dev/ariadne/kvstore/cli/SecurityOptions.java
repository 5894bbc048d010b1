package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.kvstore.host.Security;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for TLS and authentication, which {@code docs/security.md} explains. */
final class SecurityOptions {
    @Option(
            names = "--peer-cert",
            description = "Certificate that this node presents to its peers. It must name node-ID. All certificates and"
                    + " keys are PEM files.")
    @FileUse(Role.READS)
    private @Nullable Path peerCert;

    @Option(names = "--peer-key", description = "Private key for --peer-cert, in unencrypted PKCS#8.")
    @FileUse(Role.READS)
    private @Nullable Path peerKey;

    @Option(
            names = "--peer-ca",
            description = "CA certificate that signs the peer certificates. The node rejects peers without such a "
                    + "certificate.")
    @FileUse(Role.READS)
    private @Nullable Path peerCa;

    @Option(
            names = "--tls-cert",
            description =
                    "Certificate that this node presents to clients. It must name the node's host. Enables HTTPS.")
    @FileUse(Role.READS)
    private @Nullable Path tlsCert;

    @Option(names = "--tls-key", description = "Private key for --tls-cert.")
    @FileUse(Role.READS)
    private @Nullable Path tlsKey;

    @Option(
            names = "--tls-ca",
            description = "CA certificate that signs the --tls-cert of every node. Nodes use it when they forward "
                    + "requests to each other. Default: the JDK trust store.")
    @FileUse(Role.READS)
    private @Nullable Path tlsCa;

    @Option(
            names = "--client-ca",
            description = "CA certificate that signs client certificates. A client with such a certificate needs no "
                    + "token.")
    @FileUse(Role.READS)
    private @Nullable Path clientCa;

    @Option(
            names = "--token-file",
            description = "File of client tokens, one per line. Requests then need one, except for monitoring.")
    @FileUse(Role.READS)
    private @Nullable Path tokens;

    @Option(
            names = "--admin-token-file",
            description = "File of tokens for membership changes and other administration. Default: the tokens of "
                    + "--token-file.")
    @FileUse(Role.READS)
    private @Nullable Path adminTokens;

    @Option(
            names = "--insecure",
            description =
                    "Allow unsafe settings: a non-loopback address without authentication, tokens without TLS on such an address,"
                            + " keys and tokens that all users can read, and requests for any host name. Anyone who can connect may"
                            + " then be able to read, write or impersonate a node.")
    private boolean insecure;

    /**
     * Reads the certificates, keys and tokens.
     *
     * @throws IllegalArgumentException if the options are inconsistent
     * @throws IOException with a one-line message, if a file is unreadable or invalid
     */
    Security read() throws IOException {
        return Security.of(new Security.Files(
                peerCert, peerKey, peerCa, tlsCert, tlsKey, tlsCa, clientCa, tokens, adminTokens, insecure));
    }
}
