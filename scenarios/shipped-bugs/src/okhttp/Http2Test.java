package okhttp3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.net.InetAddress;
import java.util.List;
import okhttp3.mockwebserver.MockResponse;
import okhttp3.mockwebserver.MockWebServer;
import okhttp3.mockwebserver.RecordedRequest;

class Http2Test {
    private static final List<Protocol> HTTP_2 = List.of(Protocol.H2_PRIOR_KNOWLEDGE);

    @SimTest
    void responses_match(Sim sim) {
        sim.server("server", Server.class);
        sim.workload("app", () -> {
            OkHttpClient http = new OkHttpClient.Builder().protocols(HTTP_2).build();
            return id -> {
                Request request =
                        new Request.Builder().url("http://server:8080/" + id).build();
                try (Response response = http.newCall(request).execute()) {
                    assertThat(response.body().string()).isEqualTo(id);
                }
            };
        });
        sim.run(Faults.usual());
    }

    public static final class Server extends okhttp3.mockwebserver.Dispatcher {
        @Override
        public MockResponse dispatch(RecordedRequest request) {
            return new MockResponse().setBody(request.getPath().substring(1));
        }

        public static void main(String[] arguments) throws Exception {
            MockWebServer server = new MockWebServer();
            server.setProtocols(HTTP_2);
            server.setDispatcher(new Server());
            server.start(InetAddress.getByName("server"), 8080);
        }
    }
}
