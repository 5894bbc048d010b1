package dev.ariadne.sim.cache;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Computes 64-bit fingerprints from two CRCs with different polynomials. They detect accidental differences, whereas the permissions of the
 * {@link CacheFolder} prevent deliberate ones. A cryptographic hash would initialize the security providers, and is slow in a JVM that has just started.
 */
public final class Fingerprint {
    private Fingerprint() {}

    public static long of(byte[] bytes) {
        return of(bytes, bytes.length);
    }

    /** Returns the fingerprint of the rest of a stream. */
    public static long of(InputStream in) throws IOException {
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        byte[] buffer = new byte[1 << 16];
        for (int length; (length = in.read(buffer)) >= 0; ) {
            high.update(buffer, 0, length);
            low.update(buffer, 0, length);
        }
        return combine(high, low);
    }

    /** Returns the fingerprint of the first bytes of an array. */
    static long of(byte[] bytes, int length) {
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        high.update(bytes, 0, length);
        low.update(bytes, 0, length);
        return combine(high, low);
    }

    private static long combine(CRC32 high, CRC32C low) {
        return high.getValue() << Integer.SIZE | low.getValue();
    }
}
