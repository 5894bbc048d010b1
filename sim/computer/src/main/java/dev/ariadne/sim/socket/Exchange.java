package dev.ariadne.sim.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.sim.thread.WorkCounter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One request on an outgoing TCP connection, and its response. The hooks must be disabled while its methods run. */
final class Exchange {
    /** Two requests or responses count as equal if they agree in their length and in this many bytes of each call. */
    private static final int COMPARED_BYTES = 2_048;

    private static final int OPENING_BYTES = 200;
    private static final Pattern HTTP_REQUEST = Pattern.compile("([A-Z]+ /[^ ?;]*)");
    private static final Pattern HTTP_OUTAGE = Pattern.compile("HTTP/1\\.[01] (429|5\\d\\d)");

    /** The moment at which the process began to connect, or to send on an open connection. */
    final Moment start;

    private String opening = "";
    private String operation = "";
    private long request;
    private long response;

    /** The status of a response with which an HTTP server reports an outage, or 0. */
    private int outageStatus;

    private Moment end;
    private boolean hasResponse;

    /** A time of the process's clock, and the process's work up to that time. */
    record Moment(long nanos, WorkCounter.Counts work) {}

    Exchange(Moment start) {
        this.start = start;
        end = start;
    }

    /** @param sender the ID of the operation that the current thread runs, or an empty string */
    void sent(byte[] data, int length, String sender) {
        opening = hasRequest() ? opening : openingOf(data, length);
        operation = sender;
        request = hash(request, data, length);
    }

    void received(byte[] data, int length, Moment now) {
        if (!hasResponse) {
            Matcher outage = HTTP_OUTAGE.matcher(openingOf(data, length));
            outageStatus = outage.lookingAt() ? Integer.parseInt(outage.group(1)) : 0;
        }
        hasResponse = true;
        response = hash(response, data, length);
        end = now;
    }

    /** Must be called when the connection closes or begins another request. */
    void finish(Moment now) {
        end = hasResponse ? end : now;
    }

    private static String openingOf(byte[] data, int length) {
        return new String(data, 0, Math.min(length, OPENING_BYTES), ISO_8859_1);
    }

    private static long hash(long earlier, byte[] data, int length) {
        long hash = earlier;
        for (int i = 0; i < Math.min(length, COMPARED_BYTES); i++) {
            hash = 31 * hash + data[i];
        }
        return hash + Math.max(0, length - COMPARED_BYTES);
    }

    boolean hasRequest() {
        return !opening.isEmpty();
    }

    boolean reportsOutage() {
        return outageStatus != 0;
    }

    Moment end() {
        return end;
    }

    /** The requests of one operation may differ in a counter, and the reports of one outage may differ in a timestamp. */
    boolean repeats(Exchange other) {
        return request == other.request
                ? response == other.response || (outageStatus != 0 && outageStatus == other.outageStatus)
                : response == other.response && !operation.isEmpty() && operation.equals(other.operation);
    }

    /** Returns the method and the path of an HTTP request, or else an empty string. A segment with a digit is probably an ID, and is omitted. */
    String route() {
        Matcher line = HTTP_REQUEST.matcher(opening);
        return line.lookingAt() ? line.group(1).replaceAll("[^/]*\\d[^/]*", "#") : "";
    }
}
