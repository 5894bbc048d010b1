package programs;

import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;

/**
 * Signs with an RSA key, and prints a random number. The JDK caches random blinding parameters for each key, so the number changes if that cache
 * survives from an earlier run.
 */
public final class Signer {
    private Signer() {}

    /** A class for another jar. */
    public static final class Library {
        static final SecureRandom RANDOM = new SecureRandom();

        private Library() {}
    }

    public static void main(String[] arguments) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(generator.generateKeyPair().getPrivate());
        signature.sign();
        System.out.println("random " + Library.RANDOM.nextLong());
        Thread.sleep(Long.MAX_VALUE);
    }
}
