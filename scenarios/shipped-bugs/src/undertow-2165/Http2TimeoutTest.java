package io.undertow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import io.undertow.server.handlers.BlockingHandler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.xnio.Options;

/** Sends HTTP/2 requests to a TLS listener with read and write timeouts. */
class Http2TimeoutTest {
    private static final String KEY = "MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgjpY4cGYqp3Mnk0FJ"
            + "vYbkBW7NZ4il8xMEzaklsOtbEkGhRANCAATrEPxQXJVwlryrz+x2WTOECfDsQI4k"
            + "IwKMvFXeuMCCM9Sa+QtfT0ZXH4+/TEB5pYWzpD76zO0CB0tH3NtYHvRw";
    private static final String CERTIFICATE = "MIIBgjCCASmgAwIBAgIUNyUdwPnl4ki2rTDMWryukWhkNBAwCgYIKoZIzj0EAwIw"
            + "DjEMMAoGA1UEAwwDd2ViMCAXDTI3MDEwMjIxMjMzNFoYDzIxMjYxMjA5MjEyMzM0"
            + "WjAOMQwwCgYDVQQDDAN3ZWIwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATrEPxQ"
            + "XJVwlryrz+x2WTOECfDsQI4kIwKMvFXeuMCCM9Sa+QtfT0ZXH4+/TEB5pYWzpD76"
            + "zO0CB0tH3NtYHvRwo2MwYTAdBgNVHQ4EFgQUXjDvcxHui/MqDPVB2yUDQKPlVC0w"
            + "HwYDVR0jBBgwFoAUXjDvcxHui/MqDPVB2yUDQKPlVC0wDwYDVR0TAQH/BAUwAwEB"
            + "/zAOBgNVHREEBzAFggN3ZWIwCgYIKoZIzj0EAwIDRwAwRAIgW1v0qrjLLnd6skuV"
            + "HSb2kw0sy132AkygXc9C2zB7Fy8CIAj8Lgbe5KcM3yGVst/ptgNaxZGA5xhqfFth"
            + "75u4FBFc";

    @SimTest(strict = true)
    void requests_end_on_both_sides(Sim sim) {
        AtomicInteger active = new AtomicInteger();
        sim.server("web", () -> {
                    Undertow.builder()
                            .addHttpsListener(8443, "0.0.0.0", tls())
                            .setServerOption(UndertowOptions.ENABLE_HTTP2, true)
                            .setSocketOption(Options.READ_TIMEOUT, 3000)
                            .setSocketOption(Options.WRITE_TIMEOUT, 3000)
                            .setIoThreads(1)
                            .setWorkerThreads(4)
                            .setHandler(new BlockingHandler(exchange -> {
                                active.incrementAndGet();
                                try {
                                    exchange.getOutputStream()
                                            .write(exchange.getInputStream().readAllBytes());
                                    exchange.getOutputStream().close();
                                } finally {
                                    active.decrementAndGet();
                                }
                            }))
                            .build()
                            .start();
                    Thread.sleep(Long.MAX_VALUE);
                })
                .readyOnPort(8443);
        sim.workload("app", () -> {
                    SSLContext tls = tls();
                    HttpClient.Builder builder =
                            HttpClient.newBuilder().sslContext(tls).connectTimeout(Duration.ofSeconds(5));
                    HttpClient[] client = {builder.build()};
                    return id -> {
                        String body = id.repeat(id.endsWith("3") ? 4000 : 1);
                        HttpRequest request = HttpRequest.newBuilder(URI.create("https://web:8443/"))
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build();
                        var future = client[0].sendAsync(request, HttpResponse.BodyHandlers.ofString());
                        try {
                            var response = future.get(8, TimeUnit.SECONDS);
                            if (response.statusCode() != 200) {
                                throw new IOException("Status " + response.statusCode());
                            }
                            assertThat(response.body()).isEqualTo(body);
                        } catch (TimeoutException e) {
                            // The JDK client keeps using a silently lost connection.
                            future.cancel(true);
                            client[0] = builder.build();
                            throw e;
                        }
                    };
                })
                .threads(2);
        sim.accept(GenericCheck.GROWTH, "Java 17 cannot close a replaced HTTP client");
        sim.run(Faults.usual().without(FaultKind.CRASH, FaultKind.STOP).during(Duration.ofSeconds(12)));
        sim.runFor(Duration.ofSeconds(10));
        assertThat(active).as("handlers that outlast the timeouts").hasValue(0);
    }

    private static SSLContext tls() throws Exception {
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(Base64.getDecoder().decode(CERTIFICATE)));
        var key = KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(KEY)));
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("web", key, new char[0], new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
