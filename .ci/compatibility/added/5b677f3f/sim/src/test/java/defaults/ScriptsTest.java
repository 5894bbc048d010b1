package defaults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** These scripts follow the release's manual, and their service is correct. Later versions have further rules for redirects, cookies and JSON. */
class ScriptsTest {
    /** The port 8080 redirects the requests for documents to the port 8081, as a follower redirects to its leader. */
    public static final class Wiki {
        private static final Set<String> votes = new HashSet<>();

        public static void main(String[] arguments) throws IOException {
            for (int port : List.of(8081, 8080)) {
                HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
                server.createContext("/", Wiki::handle);
                server.start();
            }
        }

        private static void handle(HttpExchange call) throws IOException {
            String path = call.getRequestURI().getPath();
            String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
            var headers = call.getRequestHeaders();
            boolean isMember = headers.containsKey("Authorization") || "user=1".equals(headers.getFirst("Cookie"));
            if (path.startsWith("/documents") && call.getLocalAddress().getPort() == 8080) {
                redirect(call, 307, "http://" + InetAddress.getLocalHost().getHostAddress() + ":8081" + path);
                return;
            }
            switch (path) {
                case "/session" -> {
                    call.getResponseHeaders().add("Set-Cookie", "user=1; Path=/; Secure");
                    respond(call, 200, "welcome");
                }
                case "/documents" -> respond(call, 200, isMember ? "public, private" : "public");
                case "/documents/private" -> respond(call, isMember ? 200 : 404, "private");
                case "/documents/comments" -> respond(call, 201, "by " + headers.getFirst("X-Author"));
                case "/accounts" -> redirect(call, 303, "/login");
                case "/login" -> respond(call, 200, "Sign in");
                case "/votes" -> vote(call, body);
                case "/results" -> respond(call, 200, "Your vote is counted. Results are shown starting on Monday.");
                case "/drafts" -> {
                    call.getResponseHeaders().add("Location", "drafts/7");
                    call.getResponseHeaders().add("ETag", "\"v1\"");
                    respond(call, 201, "{\"tags\": [\"a\"], \"cursor\": \"a%2Fb+c\", \"score\": NaN}");
                }
                case "/drafts/7" -> respond(call, 200, body);
                default -> respond(call, 404, "unknown");
            }
        }

        /** The response to the fifth vote is lost, and a repeated vote leads to the results. */
        private static void vote(HttpExchange call, String voter) throws IOException {
            if (!votes.add(voter)) {
                redirect(call, 303, "/results");
                return;
            }
            System.out.println(voter);
            respond(call, votes.size() == 5 ? 504 : 201, "counted");
        }

        private static void redirect(HttpExchange call, int status, String target) throws IOException {
            call.getResponseHeaders().add("Location", target);
            respond(call, status, "moved");
        }

        private static void respond(HttpExchange call, int status, String body) throws IOException {
            try (call) {
                call.sendResponseHeaders(status, body.length());
                call.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }

    private final HttpScript script = HttpScript.to("http://wiki:8080");
    private Machine wiki;

    @SimTest(seeds = 1, strict = true)
    void leader_hides_a_document_from_a_client_without_credentials(Sim sim) {
        run(
                sim,
                script.header("Authorization", "Bearer test")
                        .put("/documents/private", "{}")
                        .expectStatus(200));
    }

    @SimTest(seeds = 1, strict = true)
    void leader_lists_fewer_documents_for_a_client_without_cookies(Sim sim) {
        run(sim, script.post("/session", "{}").get("/documents").expect("private"));
    }

    @SimTest(seeds = 1, strict = true)
    void leader_needs_a_header_whose_name_resembles_a_credential(Sim sim) {
        run(
                sim,
                script.post("/documents/comments", "{}")
                        .withHeader("X-Author", "{id}")
                        .expect("by {id}"));
    }

    @SimTest(seeds = 1)
    void new_account_leads_to_the_login_page(Sim sim) {
        run(sim, script.post("/accounts", "{\"name\": \"{id}\"}"));
    }

    @SimTest(seeds = 1)
    void only_a_repeated_write_is_redirected(Sim sim) {
        Workload load = run(sim, script.post("/session", "{}").post("/votes", "{id}"));
        assertThat(wiki.log().lines()).containsExactlyElementsOf(load.acknowledged());
    }

    @SimTest(seeds = 1)
    void saved_values_and_braces_are_sent_unchanged(Sim sim) {
        script.post("/drafts", "{}")
                .saveHeader("draft", "Location")
                .saveHeader("version", "ETag")
                .saveJson("tags", "/tags")
                .saveJson("cursor", "/cursor");
        script.put("{draft}", "{\"version\": {version}, \"tags\": {tags}, \"query\": \"{page{uuid}}\"}")
                .expectJson("/version", "v1")
                .expectJson("/tags", "{tags}")
                .expect("uuid");
        script.post("{draft}", "cursor={cursor}")
                .withHeader("Content-Type", "application/x-www-form-urlencoded")
                .expect("cursor=a%2Fb+c");
        run(sim, script);
    }

    private Workload run(Sim sim, HttpScript requests) {
        wiki = sim.server("wiki", Wiki.class).readyOnPort(8080);
        Workload load = sim.workload("user", requests).threads(1).retrying();
        sim.run();
        assertThat(load.acknowledged()).hasSizeGreaterThan(5);
        return load;
    }
}
