package dev.ariadne.scenarios.production;

import static com.google.common.primitives.Bytes.concat;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.ariadne.scenarios.machines.SeededRandom;
import dev.ariadne.sim.world.Draws;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.NamedParameterSpec;
import java.util.Base64;

/** Issues the PEM files of simulated clusters. Ed25519 signatures need no randomness, so the files are the same in every run. */
final class Certificates {
    /** All authorities have this name, so only their signatures distinguish them. */
    private static final String AUTHORITY = "authority";

    private static final byte[] ED25519 = sequence(encoded(0x06, new byte[] {0x2b, 0x65, 0x70}));
    private static final byte[] COMMON_NAME = encoded(0x06, new byte[] {0x55, 4, 3});
    private static final byte[] BASIC_CONSTRAINTS = encoded(0x06, new byte[] {0x55, 0x1d, 0x13});
    private static final byte[] ALTERNATIVE_NAMES = encoded(0x06, new byte[] {0x55, 0x1d, 0x11});

    private final KeyPair own;
    private final KeyPair subjects = keys("subject");

    /** @param label determines the key of the authority */
    Certificates(String label) {
        own = keys(label);
    }

    String authority() {
        return sign(AUTHORITY, own, BASIC_CONSTRAINTS, encoded(0x01, new byte[] {-1}));
    }

    String issue(String commonName, String host) {
        return sign(commonName, subjects, ALTERNATIVE_NAMES, encoded(0x82, host.getBytes(US_ASCII)));
    }

    /** Returns the private key of all issued certificates. */
    String key() {
        return pem("PRIVATE KEY", subjects.getPrivate().getEncoded());
    }

    private static KeyPair keys(String label) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, new SeededRandom(Draws.of(0, label)));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Encodes a certificate with one extension (RFC 5280, section 4.1). */
    private String sign(String subject, KeyPair keys, byte[] extension, byte[] value) {
        byte[] contents = sequence(
                encoded(0xa0, encoded(0x02, new byte[] {2})),
                encoded(0x02, subject.getBytes(US_ASCII)),
                ED25519,
                distinguishedName(AUTHORITY),
                sequence(newYear(2000), newYear(2999)),
                distinguishedName(subject),
                keys.getPublic().getEncoded(),
                encoded(0xa3, sequence(sequence(extension, encoded(0x04, sequence(value))))));
        try {
            Signature signer = Signature.getInstance("Ed25519");
            signer.initSign(own.getPrivate());
            signer.update(contents);
            return pem("CERTIFICATE", sequence(contents, ED25519, encoded(0x03, concat(new byte[1], signer.sign()))));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] distinguishedName(String commonName) {
        return sequence(encoded(0x31, sequence(COMMON_NAME, encoded(0x0c, commonName.getBytes(US_ASCII)))));
    }

    private static byte[] newYear(int year) {
        return encoded(0x18, (year + "0101000000Z").getBytes(US_ASCII));
    }

    private static byte[] sequence(byte[]... parts) {
        return encoded(0x30, concat(parts));
    }

    private static byte[] encoded(int tag, byte[] contents) {
        int length = contents.length;
        byte[] longForm = length < 0x100 ? new byte[] {(byte) 0x81} : new byte[] {(byte) 0x82, (byte) (length >> 8)};
        return concat(
                new byte[] {(byte) tag}, length < 0x80 ? new byte[0] : longForm, new byte[] {(byte) length}, contents);
    }

    private static String pem(String label, byte[] contents) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(contents) + "\n-----END "
                + label + "-----\n";
    }
}
