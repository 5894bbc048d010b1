package dev.ariadne.sim.nemesis;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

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
        Charset charset = hasUtf16Mark(bytes) ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        CharBuffer text = CharBuffer.allocate(bytes.length);
        boolean isMalformed =
                charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
        text.flip();
        if (isMalformed) {
            int line = (int) (text + "?").lines().count(); // the question mark stands for the malformed character
            throw new PlanFormatException(line, "the text is not valid " + charset + "; save the plan as UTF-8");
        }
        return text.toString();
    }

    /** Windows PowerShell writes UTF-16 when it redirects output to a file. */
    private static boolean hasUtf16Mark(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return mark == 0xFEFF || mark == 0xFFFE;
    }
}
