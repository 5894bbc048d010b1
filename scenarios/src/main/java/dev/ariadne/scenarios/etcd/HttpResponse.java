package dev.ariadne.scenarios.etcd;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An HTTP/1.1 response whose body has a stated length or is chunked. */
record HttpResponse(int status, String body) {
    private static final String LINE_END = "\r\n";
    private static final String BLANK_LINE = "\r\n\r\n";
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");

    /**
     * Parses the response at the start of a stream, or returns null if the response is incomplete.
     *
     * @param stream the received bytes, one in each character
     */
    static @Nullable HttpResponse parse(String stream) {
        int headEnd = stream.indexOf(BLANK_LINE);
        if (headEnd < 0) {
            return null;
        }
        String rest = stream.substring(headEnd + BLANK_LINE.length());
        Matcher length = LENGTH.matcher(stream.substring(0, headEnd));
        String body = length.find() ? prefix(rest, Integer.parseInt(length.group(1))) : joinChunks(rest);
        return body == null ? null : new HttpResponse(Integer.parseInt(stream.split(" ", 3)[1]), body);
    }

    private static @Nullable String prefix(String text, int length) {
        return text.length() < length ? null : text.substring(0, length);
    }

    private static @Nullable String joinChunks(String chunks) {
        StringBuilder body = new StringBuilder();
        int start = 0;
        for (int sizeEnd; (sizeEnd = chunks.indexOf(LINE_END, start)) >= 0; ) {
            int size = Integer.parseInt(chunks, start, sizeEnd, 16);
            if (size == 0) { // trailers may follow the last chunk
                return chunks.indexOf(BLANK_LINE, sizeEnd) < 0 ? null : body.toString();
            }
            int data = sizeEnd + LINE_END.length();
            if (data + size > chunks.length()) {
                return null;
            }
            body.append(chunks, data, data + size);
            start = data + size + LINE_END.length();
        }
        return null;
    }
}
