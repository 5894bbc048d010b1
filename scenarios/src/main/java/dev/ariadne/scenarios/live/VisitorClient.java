package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.UrlEscapers;
import dev.ariadne.raft.host.Address;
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
        // The history check would report a value that none of its clients wrote.
        checkArgument(
                !LiveHistory.mayUse(key) && !StaleReadClient.mayUse(key),
                "the key '%s' is reserved for the background load; choose another key",
                key);
        return send(
                request(node, key).PUT(BodyPublishers.ofString(value)).build(), " The write may still take effect.");
    }

    private HttpRequest.Builder request(int node, String key) {
        Address server = cluster.servers().get(NodeId.of(node));
        checkArgument(server != null, "node %s is not a member; the members are %s", node, cluster.members());
        String path = "/v1/kv/" + UrlEscapers.urlPathSegmentEscaper().escape(key);
        return HttpRequest.newBuilder(URI.create("http://" + server + path)).timeout(TIMEOUT);
    }

    private String send(HttpRequest request, String caveat) throws InterruptedException {
        String sent = request.method() + " " + request.uri() + "\n";
        try {
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            String revision = response.headers()
                    .firstValue("Revision")
                    .map(number -> ", Revision: " + number)
                    .orElse("");
            return (sent + "HTTP " + response.statusCode() + revision + "\n" + response.body()).strip();
        } catch (ConnectException e) {
            return sent + "No response: connection refused.";
        } catch (IOException e) {
            return sent + "No response: " + e.getMessage() + "." + caveat;
        }
    }
}
