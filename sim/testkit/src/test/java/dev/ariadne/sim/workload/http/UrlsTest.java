package dev.ariadne.sim.workload.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.workload.HttpScript;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests the encoding and the resolution of URLs. */
class UrlsTest {
    private static final List<String> ESCAPES = List.of("%20", "%25", "%2f", "%C3%A4");
    private static final List<String> DECODED_ESCAPES = List.of(" ", "%", "/", "ä");

    /** Has no hexadecimal digit, so that a percent sign never begins an escape by chance. */
    private static final int[] CHARACTERS = "xZ %%|\"[]{}<>\\^`+&=;:@/~'\t\n\0\177ä\u00a0\u0308\u2028日😀"
            .codePoints()
            .toArray();

    private record Text(String written, String meant) {
        static Text generate(Random random) {
            StringBuilder written = new StringBuilder("x");
            StringBuilder meant = new StringBuilder("x");
            for (int length = random.nextInt(12); length > 0; length--) {
                int choice = random.nextInt(CHARACTERS.length + ESCAPES.size()) - ESCAPES.size();
                written.append(choice < 0 ? ESCAPES.get(~choice) : Character.toString(CHARACTERS[choice]));
                meant.append(choice < 0 ? DECODED_ESCAPES.get(~choice) : Character.toString(CHARACTERS[choice]));
            }
            return new Text(written.toString(), meant.toString());
        }
    }

    @Test
    void jdk_server_decodes_the_original_text() throws IOException {
        AtomicReference<URI> received = new AtomicReference<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", exchange -> {
            received.set(exchange.getRequestURI());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try {
            Random random = new Random(1);
            for (int i = 0; i < 300; i++) {
                Text path = Text.generate(random);
                Text query = Text.generate(random);
                Text fragment = Text.generate(random);
                String reference = "/" + path.written + "?" + query.written + "#" + fragment.written;
                String url =
                        Urls.encode("http://127.0.0.1:" + server.getAddress().getPort() + reference);
                try (InputStream body = URI.create(url).toURL().openStream()) {
                    assertThat(new String(body.readAllBytes(), UTF_8)).isEmpty();
                }

                assertThat(received.get().getPath()).as(url).isEqualTo("/" + path.meant);
                assertThat(received.get().getQuery()).as(url).isEqualTo(query.meant);
                assertThat(URI.create(url).getFragment()).as(url).isEqualTo(fragment.meant);
                assertThat(Urls.encode(url)).isEqualTo(url);
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void references_resolve_as_in_rfc_3986() {
        URI base = URI.create("http://a/b/c/d?q");
        assertThat(List.of("g", "?y", "", "../../../g", "//g/"))
                .map(reference -> Urls.resolve(base, reference).toString())
                .containsExactly("http://a/b/c/g", "http://a/b/c/d?y", "http://a/b/c/d?q", "http://a/g", "http://g/");
    }

    @Test
    void illegal_characters_of_a_location_are_encoded() {
        URI base = URI.create("http://a/b");
        assertThat(List.of("/c|d?e=f|g#h#i", "?q={a b}", "/50%/a%20b", "http://[::1]/a[0]?b[]=1"))
                .map(reference -> Urls.resolve(base, reference).toString())
                .containsExactly(
                        "http://a/c%7Cd?e=f%7Cg#h%23i",
                        "http://a/b?q=%7Ba%20b%7D", "http://a/50%25/a%20b", "http://[::1]/a%5B0%5D?b%5B%5D=1");
    }

    @Test
    void url_that_cannot_be_repaired_is_rejected_at_the_call() {
        for (String url : List.of(
                "shop:8080", "ftp://shop", "http://my shop", "http://my_shop", "http://shop:x", "http://shop:65536")) {
            assertThatIllegalArgumentException()
                    .as(url)
                    .isThrownBy(() -> HttpScript.to(url))
                    .withMessageContaining("such as http://shop:8080");
        }
        for (String url : List.of("http://shop/#/home", "http://shop/{id}")) {
            assertThatIllegalArgumentException()
                    .as(url)
                    .isThrownBy(() -> HttpScript.to(url))
                    .withMessageContaining("Move that part");
        }
        HttpScript script = HttpScript.to("http://shop");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> script.get("{ id }"))
                .withMessageContaining("must begin with a slash");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> script.get("/" + "😀".charAt(0)))
                .withMessageContaining("surrogate pair");
    }
}
