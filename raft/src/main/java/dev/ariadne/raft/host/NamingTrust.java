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
 * Believes whom another believes, and names the certificate of a server that it refuses: the JDK says only what it has looked for. Where a
 * node is known to be, its name does as well as the address.
 */
final class NamingTrust extends X509ExtendedTrustManager {
    private static final Pattern NODE = Pattern.compile("node-([1-9][0-9]{0,17})");

    private final X509ExtendedTrustManager judge;
    private final Function<NodeId, @Nullable Address> nodes;

    private NamingTrust(X509ExtendedTrustManager judge, Function<NodeId, @Nullable Address> nodes) {
        this.judge = judge;
        this.nodes = nodes;
    }

    static TrustManager[] all(TrustManager[] judges, Function<NodeId, @Nullable Address> nodes) {
        return Arrays.stream(judges)
                .map(judge ->
                        judge instanceof X509ExtendedTrustManager extended ? new NamingTrust(extended, nodes) : judge)
                .toArray(TrustManager[]::new);
    }

    @FunctionalInterface
    private interface Judgement {
        void pass() throws CertificateException;
    }

    private static void judge(X509Certificate[] chain, Judgement judgement) throws CertificateException {
        try {
            judgement.pass();
        } catch (CertificateException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause(); // by which the JDK chooses its alert
            throw new CertificateException(named(chain[0]) + " is refused: " + e.getMessage(), cause);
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
        judge(chain, () -> judge.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        judge(chain, () -> judge.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        if (namesNodeThere(chain[0], engine)) {
            checkServerTrusted(chain, type); // without the address
        } else {
            judge(chain, () -> judge.checkServerTrusted(chain, type, engine));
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
        judge.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        judge.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        judge.checkClientTrusted(chain, type, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return judge.getAcceptedIssuers();
    }
}
