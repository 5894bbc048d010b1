package dev.ariadne.sim.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Objects;
import java.util.function.BiFunction;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes the files that users edit. They are in UTF-8, or in UTF-16 with a byte order mark, as Windows PowerShell writes them. */
public final class FileText {
    private FileText() {}

    /** @param malformed creates the error for the first malformed character from its line number and a description */
    public static <E extends Exception> String decode(byte[] bytes, BiFunction<Integer, String, E> malformed)
            throws IOException, E {
        BOMInputStream in = open(bytes);
        Charset charset = charsetOf(in);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        if (charset.newDecoder()
                .decode(ByteBuffer.wrap(in.readAllBytes()), text, true)
                .isError()) {
            int line =
                    (int) (text.flip() + "?").lines().count(); // the question mark stands for the malformed character
            throw malformed.apply(line, "the text is not valid " + charset);
        }
        return text.flip().toString();
    }

    /** Like {@link #decode}, but replaces malformed characters. */
    public static String decodeLeniently(byte[] bytes) throws IOException {
        BOMInputStream in = open(bytes);
        return new String(in.readAllBytes(), charsetOf(in));
    }

    private static BOMInputStream open(byte[] bytes) throws IOException {
        return BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
    }

    private static Charset charsetOf(BOMInputStream in) throws IOException {
        return Charset.forName(Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
    }
}
