package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import com.google.common.net.UrlEscapers;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends a request of the demo's visitor to one node, and describes the request and the node's response. Thread-safe. */
final class VisitorClient {
    static final String TOO_LONG = "a key must have at most 4 KiB, and a value at most 1 MiB; shorten the input";

    /** Longer than a node's own timeout, so that the visitor sees the node's error. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private static final int SHOWN_CHARS_MAX = 80;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LiveCluster cluster;

    VisitorClient(LiveCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * A valid request that has not been sent yet.
     *
     * @param value the value of a put, or null for a get
     */
    record Request(int node, HttpRequest http, @Nullable String value) {
        /** Shows the value too, so that the visitor sees what a put has stored. */
        String text() {
            String line = http.method() + " " + http.uri();
            return value == null
                    ? line
                    : line + ", " + length(Bytes.utf8(value)) + ": \""
                            + Ascii.truncate(value.replace("\n", "\\n"), SHOWN_CHARS_MAX, "…") + "\"";
        }
    }

    Request get(int node, String key) {
        return new Request(node, request(node, key).GET().build(), null);
    }

    Request put(int node, String key, String value) {
        checkArgument(Bytes.utf8(value).length() <= KvOperation.VALUE_BYTES_MAX, TOO_LONG);
        // The history check would report a value that none of its clients wrote.
        checkArgument(
                !LiveHistory.mayUse(key) && !StaleReadClient.mayUse(key),
                "the key '%s' is reserved for the background load; choose another key",
                key);
        return new Request(
                node, request(node, key).PUT(BodyPublishers.ofString(value)).build(), value);
    }

    private HttpRequest.Builder request(int node, String key) {
        checkArgument(Bytes.utf8(key).length() <= KvOperation.KEY_BYTES_MAX, TOO_LONG);
        Address server = cluster.servers().get(NodeId.of(node));
        cluster.checkMember(node);
        String path = "/v1/kv/" + UrlEscapers.urlPathSegmentEscaper().escape(key);
        return HttpRequest.newBuilder(URI.create("http://" + server + path)).timeout(TIMEOUT);
    }

    /** Sends a request, and describes it and its response. */
    String send(Request request) throws InterruptedException {
        String sent = request.text() + "\n";
        try {
            HttpResponse<byte[]> response = http.send(request.http(), BodyHandlers.ofByteArray());
            String revision = response.headers()
                    .firstValue("Revision")
                    .map(number -> ", Revision: " + number)
                    .orElse("");
            return sent + "HTTP " + response.statusCode() + revision + describeBody(response);
        } catch (ConnectException e) {
            return sent + "No response: connection refused.";
        } catch (IOException e) {
            return sent + "No response: " + Objects.requireNonNullElse(e.getMessage(), "the connection broke") + "."
                    + (request.value() == null ? "" : " The write may still take effect.");
        }
    }

    private static String length(Bytes bytes) {
        return bytes.length() + (bytes.length() == 1 ? " byte" : " bytes");
    }

    /** Shows a value exactly, and states its length, because spaces at its end are invisible. */
    private static String describeBody(HttpResponse<byte[]> response) {
        Bytes body = Bytes.wrap(response.body());
        if (response.statusCode() != 200) {
            return ("\n" + body.toUtf8()).stripTrailing();
        }
        String length = ", " + length(body);
        return Utf8.isWellFormed(response.body()) ? length + "\n" + body.toUtf8() : length + " in hexadecimal\n" + body;
    }
}
