package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.TestAuthority;
import dev.ariadne.raft.host.TestAuthority.Signed;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Runs nodes on the computer's own sockets and files, where Netty can use io_uring. The client repeats each request until the cluster is
 * available, so a busy computer only makes these tests slower.
 */
class RealSocketsTest extends KvNodeFixture {
    private Access access = new Access(null, null);
    private HttpClient client = HttpClient.newHttpClient();

    @Test
    void restarted_node_catches_up_and_serves_every_write() throws Exception {
        startThree();
        assertThat(request(3, "PUT", "/first", "v")).isEqualTo("204 ");
        nodes.remove(3).shutdown();
        for (int i = 0; i < 60; i++) {
            assertThat(request(1 + i % 2, "PUT", "/key" + i, "v" + i)).isEqualTo("204 ");
        }
        start(3);
        nodes.remove(1).close();
        String large = "x".repeat(1 << 20);
        assertThat(request(3, "PUT", "/large", large)).isEqualTo("204 ");
        assertThat(request(2, "GET", "/large", "")).isEqualTo("200 " + large);
        for (int i = 0; i < 60; i++) {
            assertThat(request(3, "GET", "/key" + i, "")).isEqualTo("200 v" + i);
        }
    }

    @Test
    void nodes_replicate_and_forward_over_tls() throws Exception {
        TestAuthority authority = new TestAuthority(temporary, "ours");
        for (int id = 1; id <= 3; id++) {
            start(secured(config(id, cluster), tls(authority.sign("node-" + id), authority.certificate())));
        }
        access = Access.of(authority.certificate(), null);
        client = access.client().build();
        for (int id = 1; id <= 3; id++) {
            assertThat(request(id, "PUT", "/key" + id, "v")).isEqualTo("204 ");
            assertThat(request(1 + id % 3, "GET", "/key" + id, "")).isEqualTo("200 v");
        }
    }

    private static Security tls(Signed own, Path authority) throws IOException {
        return Security.of(new Security.Files(
                own.certificate(),
                own.key(),
                authority,
                own.certificate(),
                own.key(),
                authority,
                null,
                null,
                null,
                false));
    }

    private String request(int id, String method, String target, String body) throws Exception {
        HttpRequest request = access.request(nodes.get(id).clients(), target)
                .method(method, BodyPublishers.ofString(body))
                .build();
        while (true) {
            var response = client.send(request, BodyHandlers.ofString());
            if (response.statusCode() != 503 && response.statusCode() != 504) {
                return response.statusCode() + " " + response.body();
            }
        }
    }
}
