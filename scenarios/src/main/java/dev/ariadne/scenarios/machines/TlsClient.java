package dev.ariadne.scenarios.machines;

import dev.ariadne.sim.world.Draws;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** The client's side of a TLS connection, without I/O. It trusts every simulated server, because a check would depend on the real clock. */
final class TlsClient {
    private final SSLEngine engine;
    private final ByteBuffer scratch;
    private ByteBuffer received = ByteBuffer.allocate(0);

    TlsClient(Draws draws) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[] {new AnyServer()}, new SeededRandom(draws));
            engine = context.createSSLEngine();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
        engine.setUseClientMode(true);
        engine.beginHandshake();
        scratch = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize());
    }

    /** Returns the next records to send. It consumes the plaintext only after the handshake. */
    byte[] encrypt(ByteBuffer plaintext) throws IOException {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        while (engine.wrap(plaintext, scratch.clear()).bytesProduced() > 0) {
            records.write(scratch.array(), 0, scratch.position());
        }
        return records.toByteArray();
    }

    /** Adds received bytes, and returns the plaintext of the complete records. */
    byte[] decrypt(byte[] bytes) throws IOException {
        received = ByteBuffer.allocate(received.remaining() + bytes.length)
                .put(received)
                .put(bytes)
                .flip();
        ByteArrayOutputStream plaintext = new ByteArrayOutputStream();
        while (received.hasRemaining()
                && engine.unwrap(received, scratch.clear()).bytesConsumed() > 0) {
            plaintext.write(scratch.array(), 0, scratch.position());
            for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
                task.run();
            }
        }
        return plaintext.toByteArray();
    }

    private static final class AnyServer implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
