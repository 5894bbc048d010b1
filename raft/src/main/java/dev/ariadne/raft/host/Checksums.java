package dev.ariadne.raft.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.zip.CRC32C;

/** Computes the CRC-32C checksums of handshakes, rosters and the text files next to the log. */
final class Checksums {
    private Checksums() {}

    static int of(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        return of(bytes, 0, bytes.length);
    }

    static int of(byte[] bytes, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, to - from);
        return (int) crc.getValue();
    }
}
