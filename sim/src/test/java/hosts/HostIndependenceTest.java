package hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** A machine does not reveal the host's processor or the update release of its JDK. */
class HostIndependenceTest {
    @SimTest(seeds = 1)
    void math_functions_have_the_results_of_strict_math(Sim sim) {
        long differences = sim.call(() -> IntStream.range(1, 2000)
                .mapToDouble(i -> i / 70.0)
                .filter(x -> Math.exp(x) != StrictMath.exp(x)
                        || Math.log(x) != StrictMath.log(x)
                        || Math.log10(x) != StrictMath.log10(x)
                        || Math.pow(x, 0.37) != StrictMath.pow(x, 0.37)
                        || Math.sin(x) != StrictMath.sin(x)
                        || Math.cos(x) != StrictMath.cos(x)
                        || Math.tan(x) != StrictMath.tan(x))
                .count());
        assertThat(differences).isZero();
    }

    @SimTest(seeds = 1)
    void the_http_client_sends_the_java_version_of_the_machine(Sim sim) {
        String header = sim.call(() -> {
            try (ServerSocket server = new ServerSocket(8080)) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:8080/"))
                        .build();
                var unused = HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.discarding());
                return new BufferedReader(
                                new InputStreamReader(server.accept().getInputStream(), StandardCharsets.UTF_8))
                        .lines()
                        .filter(line -> line.startsWith("User-Agent"))
                        .findFirst()
                        .orElseThrow();
            }
        });
        assertThat(header)
                .isEqualTo("User-Agent: Java-http-client/" + Runtime.version().feature() + ".0.99");
    }
}
