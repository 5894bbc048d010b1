package dev.ariadne.sim.mysql;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/** The client's side of the methods {@code mysql_native_password} and {@code caching_sha2_password}, on a connection without TLS. */
final class Authentication {
    private static final int CHALLENGE_BYTES = 20;
    private static final byte REQUEST_PUBLIC_KEY = 2;
    private static final byte PASSWORD_IS_CACHED = 3;

    private final byte[] password;
    private final byte[] challenge = new byte[CHALLENGE_BYTES];

    Authentication(String password) {
        this.password = password.getBytes(UTF_8);
    }

    /** Returns the response to a packet of the server, or null if the server expects none. */
    byte @Nullable [] respondTo(ByteBuffer packet) throws IOException {
        try {
            boolean choosesMethod = (packet.get() & 0xff) == Packets.EOF;
            byte[] data = new byte[packet.remaining()];
            packet.get(data);
            if (password.length == 0) {
                return choosesMethod ? password : null;
            } else if (choosesMethod) {
                String method = new String(data, US_ASCII).split("\0", -1)[0];
                System.arraycopy(data, method.length() + 1, challenge, 0, CHALLENGE_BYTES);
                return proof(method);
            } else if (data.length == 1) {
                return data[0] == PASSWORD_IS_CACHED ? null : new byte[] {REQUEST_PUBLIC_KEY};
            }
            return encryptedPassword(new String(data, US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot log in: " + e, e);
        }
    }

    private byte[] proof(String method) throws GeneralSecurityException, IOException {
        boolean isNative = method.equals("mysql_native_password");
        if (!isNative && !method.equals("caching_sha2_password")) {
            throw new IOException("the authentication method " + method + " is not supported");
        }
        MessageDigest digest = MessageDigest.getInstance(isNative ? "SHA-1" : "SHA-256");
        byte[] once = digest.digest(password);
        byte[] twice = digest.digest(once);
        digest.update(isNative ? challenge : twice);
        return xor(once, digest.digest(isNative ? twice : challenge));
    }

    private byte[] encryptedPassword(String pem) throws GeneralSecurityException {
        byte[] key = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
        cipher.init(Cipher.ENCRYPT_MODE, KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(key)));
        return cipher.doFinal(xor(Arrays.copyOf(password, password.length + 1), challenge));
    }

    private static byte[] xor(byte[] data, byte[] mask) {
        byte[] result = new byte[data.length];
        for (int index = 0; index < data.length; index++) {
            result[index] = (byte) (data[index] ^ mask[index % mask.length]);
        }
        return result;
    }
}
