package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;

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

/** Sends a request of the demo's visitor to one node, and describes the request and the node's response. Thread-safe. */
final class VisitorClient {
    static final String TOO_LONG = "a key must have at most 4 KiB, and a value at most 1 MiB; shorten the input";

    /** Longer than a node's own timeout, so that the visitor sees the node's error. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LiveCluster cluster;

    VisitorClient(LiveCluster cluster) {
        this.cluster = cluster;
    }

    String get(int node, String key) throws InterruptedException {
        return send(request(node, key).GET().build(), "");
    }

    String put(int node, String key, String value) throws InterruptedException {
        checkArgument(Bytes.utf8(value).length() <= KvOperation.VALUE_BYTES_MAX, TOO_LONG);
        // The history check would report a value that none of its clients wrote.
        checkArgument(
                !LiveHistory.mayUse(key) && !StaleReadClient.mayUse(key),
                "the key '%s' is reserved for the background load; choose another key",
                key);
        return send(
                request(node, key).PUT(BodyPublishers.ofString(value)).build(), " The write may still take effect.");
    }

    private HttpRequest.Builder request(int node, String key) {
        checkArgument(Bytes.utf8(key).length() <= KvOperation.KEY_BYTES_MAX, TOO_LONG);
        Address server = cluster.servers().get(NodeId.of(node));
        checkArgument(server != null, "node %s is not a member; the members are %s", node, cluster.members());
        String path = "/v1/kv/" + UrlEscapers.urlPathSegmentEscaper().escape(key);
        return HttpRequest.newBuilder(URI.create("http://" + server + path)).timeout(TIMEOUT);
    }

    private String send(HttpRequest request, String caveat) throws InterruptedException {
        String sent = request.method() + " " + request.uri() + "\n";
        try {
            HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
            String revision = response.headers()
                    .firstValue("Revision")
                    .map(number -> ", Revision: " + number)
                    .orElse("");
            return sent + "HTTP " + response.statusCode() + revision + describeBody(response);
        } catch (ConnectException e) {
            return sent + "No response: connection refused.";
        } catch (IOException e) {
            return sent + "No response: " + e.getMessage() + "." + caveat;
        }
    }

    /** Shows a value exactly, and states its length, because spaces at its end are invisible. */
    private static String describeBody(HttpResponse<byte[]> response) {
        Bytes body = Bytes.wrap(response.body());
        if (response.statusCode() != 200) {
            return ("\n" + body.toUtf8()).stripTrailing();
        }
        String length = ", " + body.length() + (body.length() == 1 ? " byte" : " bytes");
        return Utf8.isWellFormed(response.body()) ? length + "\n" + body.toUtf8() : length + " in hexadecimal\n" + body;
    }
}
