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
    public static String decode(byte[] bytes, BiFunction<Integer, String, IOException> malformed) throws IOException {
        BOMInputStream in = BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        Charset charset = Charset.forName(Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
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
}
