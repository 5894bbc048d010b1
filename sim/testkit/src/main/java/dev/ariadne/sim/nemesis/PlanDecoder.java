package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.text.FileText;
import java.io.IOException;
import java.io.InputStream;

/** Turns the bytes of a saved plan into text, and rejects a plan that is too large for the heap. */
final class PlanDecoder {
    private static final int MIB = 1 << 20;

    /** A parsed plan takes up to 16 times as much memory as its text, and the run needs memory too. */
    private static final int HEAP_BYTES_PER_PLAN_BYTE = 32;

    private static final int MAX_MIB = 1024;

    private PlanDecoder() {}

    static String decode(InputStream in, long heapBytes) throws IOException {
        int limitMib = (int) Math.max(1, Math.min(MAX_MIB, heapBytes / HEAP_BYTES_PER_PLAN_BYTE / MIB));
        byte[] bytes = in.readNBytes(limitMib * MIB);
        if (in.read() >= 0) {
            throw new PlanFormatException("the plan is larger than " + limitMib + " MiB, the limit for a heap of "
                    + heapBytes / MIB + " MiB; shorten it" + (limitMib < MAX_MIB ? ", or raise -Xmx" : ""));
        }
        return FileText.decode(
                bytes, (line, cause) -> new PlanFormatException(line, cause + "; save the plan as UTF-8"));
    }
}
