package dev.ariadne.raft.host;

import dev.ariadne.raft.membership.NodeId;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a trust manager to add two features. First, if a server certificate is rejected, the error names that
 * certificate, whereas the JDK reports only the name that it expected. Second, if the ID of the node at an address is
 * known, the server may present a certificate for {@code node-ID} instead of a certificate for that address.
 */
final class NodeTrustManager extends X509ExtendedTrustManager {
    private static final Pattern NODE = Pattern.compile("node-([1-9][0-9]{0,17})");

    private final X509ExtendedTrustManager delegate;
    private final Function<NodeId, @Nullable Address> nodes;

    private NodeTrustManager(X509ExtendedTrustManager delegate, Function<NodeId, @Nullable Address> nodes) {
        this.delegate = delegate;
        this.nodes = nodes;
    }

    static TrustManager[] all(TrustManager[] delegates, Function<NodeId, @Nullable Address> nodes) {
        return Arrays.stream(delegates)
                .map(delegate -> delegate instanceof X509ExtendedTrustManager extended
                        ? new NodeTrustManager(extended, nodes)
                        : delegate)
                .toArray(TrustManager[]::new);
    }

    @FunctionalInterface
    private interface TrustCheck {
        void run() throws CertificateException;
    }

    private static void checkOrExplain(X509Certificate[] chain, TrustCheck check) throws CertificateException {
        try {
            check.run();
        } catch (CertificateException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause(); // the JDK chooses its TLS alert by the cause
            throw new CertificateException(named(chain[0]) + " was rejected: " + e.getMessage(), cause);
        }
    }

    private static String named(X509Certificate certificate) {
        String subject = "the certificate of " + certificate.getSubjectX500Principal();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? subject
                    : subject + " for "
                            + names.stream()
                                    .map(name -> name.get(1))
                                    .filter(String.class::isInstance)
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(", "));
        } catch (CertificateParsingException e) {
            return subject;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkOrExplain(chain, () -> delegate.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkOrExplain(chain, () -> delegate.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        if (namesNodeThere(chain[0], engine)) {
            checkServerTrusted(chain, type); // skips the host name check
        } else {
            checkOrExplain(chain, () -> delegate.checkServerTrusted(chain, type, engine));
        }
    }

    private boolean namesNodeThere(X509Certificate certificate, SSLEngine engine) throws CertificateException {
        return Wire.names(certificate).stream()
                .map(NODE::matcher)
                .filter(Matcher::matches)
                .map(name -> nodes.apply(NodeId.of(Long.parseLong(name.group(1)))))
                .anyMatch(address -> address != null
                        && address.resolve().equals(new InetSocketAddress(engine.getPeerHost(), engine.getPeerPort())));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        delegate.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        delegate.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        delegate.checkClientTrusted(chain, type, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
