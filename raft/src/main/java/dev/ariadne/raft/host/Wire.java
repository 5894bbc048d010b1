package dev.ariadne.raft.host;

import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The connection type between nodes: plain TCP, or TLS 1.3 with mutual authentication.
 *
 * <p>The hosts and ports of nodes can change, but their IDs do not. A certificate must therefore contain
 * {@code node-ID} as its common name or as a subject alternative name, and may name several nodes. If the CA signs
 * certificates only for this cluster, one node cannot impersonate another. The incarnation in the handshake does not
 * prevent impersonation, because it is not secret.
 */
public final class Wire {
    /** Plain TCP, for loopback and for trusted private networks. */
    public static final Wire PLAIN = new Wire(null);

    private static final int DNS_NAME = 2;

    private final @Nullable SSLContext context;

    private Wire(@Nullable SSLContext context) {
        this.context = context;
    }

    /** @param context a context with this node's certificate that trusts the cluster's CA; see {@link Pem#context} */
    public static Wire tls(SSLContext context) {
        return new Wire(context);
    }

    /** Creates a socket for an outgoing connection. Without TLS, the socket has a channel. */
    Socket newSocket() throws IOException {
        return context == null ? SocketChannel.open().socket() : new Socket();
    }

    /**
     * Creates the server socket. Without TLS, accepted sockets have a channel, so a read from them does not need a
     * preceding {@code poll} system call.
     */
    ServerSocket newServerSocket() throws IOException {
        return context == null ? ServerSocketChannel.open().socket() : new ServerSocket();
    }

    /**
     * Returns the socket to use for an outgoing connection. With TLS, this method first exchanges certificates, and
     * throws if the exchange fails.
     */
    Socket dialled(Socket socket) throws IOException {
        return context == null
                ? socket
                : shakeHands((SSLSocket) context.getSocketFactory().createSocket(socket, null, socket.getPort(), true));
    }

    /** Returns the socket to use for an incoming connection. */
    Socket accepted(Socket socket) throws IOException {
        return context == null
                ? socket
                : shakeHands((SSLSocket) context.getSocketFactory().createSocket(socket, null, true));
    }

    private static SSLSocket shakeHands(SSLSocket secured) throws IOException {
        secured.setSSLParameters(restrict(secured.getSSLParameters()));
        secured.startHandshake();
        return secured;
    }

    private static SSLParameters restrict(SSLParameters parameters) {
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setNeedClientAuth(true);
        return parameters;
    }

    /** Returns the TLS engine for one connection of a transport that does not block, or null for plain TCP. */
    @Internal
    public @Nullable SSLEngine newEngine(boolean isDialling) {
        if (context == null) {
            return null;
        }
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isDialling);
        engine.setSSLParameters(restrict(engine.getSSLParameters()));
        return engine;
    }

    /**
     * Returns a one-line reason if the peer's certificate is not valid for the node ID, otherwise null.
     *
     * @param talk a socket from {@link #dialled} or {@link #accepted}
     */
    @Nullable
    String objection(Socket talk, NodeId id) throws IOException {
        if (!(talk instanceof SSLSocket secured)) {
            return null;
        }
        Collection<String> names = names(secured.getSession());
        return names.contains("node-" + id)
                ? null
                : "the peer that claims to be node " + id + " has a certificate for " + names + ", not for node-" + id;
    }

    /** Returns the common name and the alternative names in the peer's certificate. */
    public static Collection<String> names(SSLSession session) throws SSLPeerUnverifiedException {
        try {
            return names((X509Certificate) session.getPeerCertificates()[0]);
        } catch (CertificateParsingException e) {
            throw new SSLPeerUnverifiedException("the names in its certificate cannot be parsed: " + e.getMessage());
        }
    }

    /** Returns the common name and the alternative names in a certificate. */
    @Internal
    public static Collection<String> names(X509Certificate certificate) throws CertificateParsingException {
        TreeSet<String> names = new TreeSet<>();
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    names.add(part.getValue().toString());
                }
            }
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> name : alternatives == null ? List.<List<?>>of() : alternatives) {
                if (name.get(0).equals(DNS_NAME)) {
                    names.add(String.valueOf(name.get(1)));
                }
            }
            return names;
        } catch (InvalidNameException e) {
            throw new CertificateParsingException(e.getMessage(), e);
        }
    }

    /** Returns the root cause of a failed TLS handshake, as a short message. */
    static String reason(IOException handshake) {
        Throwable root = handshake;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String message = String.valueOf(root.getMessage());
        if (root instanceof CertificateExpiredException) {
            return "its certificate has expired: " + message;
        } else if (root instanceof CertPathBuilderException || root instanceof SignatureException) {
            return "its certificate was issued by an untrusted authority";
        }
        // Newer JDKs prefix the message with the name of the alert.
        return message.endsWith("Empty client certificate chain")
                ? "it presented no certificate from the trusted authority"
                : message;
    }
}
