package dev.ariadne.host.runtime;

import dev.ariadne.raft.host.Wire;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Checks at the start that a process has a certificate for its own ID, because every peer would reject it otherwise. An {@code SSLContext} does not
 * reveal its certificate, so this class lets two of its engines shake hands in memory, and observes the certificates that they choose.
 */
final class OwnCertificate {
    /** Each step handles at most one TLS record on each side, and a handshake has about ten records. */
    private static final int STEPS = 30;

    private static final int BUFFER_BYTES = 128 << 10;

    private OwnCertificate() {}

    static void check(int id, Wire wire, boolean isListening) throws IOException {
        SSLEngine dialling = wire.newEngine(true);
        SSLEngine accepting = wire.newEngine(false);
        if (dialling == null || accepting == null) {
            return;
        }
        Side client = new Side(dialling);
        Side server = new Side(accepting);
        try {
            for (int step = 0; step < STEPS; step++) {
                client.step(server.sent);
                server.step(client.sent);
            }
        } catch (SSLException e) {
            // The process need not trust itself, and a client's certificate need not be valid for a server.
        }
        X509Certificate own = isListening || client.certificate == null ? server.certificate : client.certificate;
        String remedy = ": pass a TLS context with a certificate for node-" + id;
        if (own == null && isListening) {
            throw new IOException("process " + id + " has no certificate for TLS 1.3" + remedy);
        } else if (own == null) {
            Threads.LOG.log(Level.WARNING, "process " + id + " cannot find its own certificate, so it is not checked");
        } else if (!names(own).contains("node-" + id)) {
            throw new IOException("process " + id + " has a certificate for " + names(own) + remedy);
        }
    }

    private static Collection<String> names(X509Certificate certificate) throws IOException {
        try {
            return Wire.names(certificate);
        } catch (CertificateParsingException e) {
            throw new IOException("cannot read the names in the certificate: " + e.getMessage(), e);
        }
    }

    private static final class Side {
        final ByteBuffer sent = ByteBuffer.allocate(BUFFER_BYTES);
        private final ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES);
        private final SSLEngine engine;

        @Nullable
        X509Certificate certificate;

        Side(SSLEngine engine) {
            this.engine = engine;
        }

        void step(ByteBuffer fromPeer) throws SSLException {
            engine.unwrap(fromPeer.flip(), received);
            fromPeer.compact();
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
            }
            observe(engine.getHandshakeSession());
            engine.wrap(ByteBuffer.allocate(0), sent);
            observe(engine.getSession());
        }

        private void observe(@Nullable SSLSession session) {
            Certificate[] chain = session == null ? null : session.getLocalCertificates();
            if (chain != null && chain.length > 0 && chain[0] instanceof X509Certificate chosen) {
                certificate = chosen;
            }
        }
    }
}
