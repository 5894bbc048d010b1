package dev.ariadne.scenarios.production;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.ariadne.scenarios.machines.SeededRandom;
import dev.ariadne.sim.world.Draws;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.math.BigInteger;
import java.time.Instant;
import java.util.concurrent.Callable;

/** Issues the PEM files of simulated clusters. Keys are seeded and Ed25519 signatures need no randomness, so the files are the same in every run. */
final class Certificates {
    private final X509Bundle authority;

    /** @param label determines the key of the authority. All authorities have the same name, so only their signatures distinguish them. */
    Certificates(String label) {
        authority = build(() ->
                builder("authority", label).setIsCertificateAuthority(true).buildSelfSigned());
    }

    String authority() {
        return authority.getCertificatePEM();
    }

    String issue(String commonName, String host) {
        return bundle(commonName, host).getCertificatePEM();
    }

    /** Returns the private key of all issued certificates. */
    String key() {
        return bundle("key", "localhost").getPrivateKeyPEM();
    }

    private X509Bundle bundle(String commonName, String host) {
        return build(() -> builder(commonName, "subject").addSanDnsName(host).buildIssuedBy(authority));
    }

    private static CertificateBuilder builder(String commonName, String keyLabel) {
        return new CertificateBuilder()
                .algorithm(CertificateBuilder.Algorithm.ed25519)
                .secureRandom(new SeededRandom(Draws.of(0, keyLabel)))
                .serial(new BigInteger(commonName.getBytes(US_ASCII)))
                .notBefore(Instant.parse("2000-01-01T00:00:00Z"))
                .notAfter(Instant.parse("2999-01-01T00:00:00Z"))
                .subject("CN=" + commonName);
    }

    private static X509Bundle build(Callable<X509Bundle> builder) {
        try {
            return builder.call();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
