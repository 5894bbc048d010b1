package com.linecorp.armeria.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.client.circuitbreaker.CircuitBreaker;
import com.linecorp.armeria.client.circuitbreaker.CircuitBreakerClient;
import com.linecorp.armeria.client.circuitbreaker.CircuitBreakerDecision;
import com.linecorp.armeria.client.circuitbreaker.CircuitBreakerRule;
import com.linecorp.armeria.client.circuitbreaker.FailFastException;
import com.linecorp.armeria.client.retry.Backoff;
import com.linecorp.armeria.client.retry.RetryDecision;
import com.linecorp.armeria.client.retry.RetryRule;
import com.linecorp.armeria.client.retry.RetryingClient;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Checks that retry and circuit breaker rules match timeouts and server errors. */
class TimeoutRulesTest {
    @SimTest(strict = true)
    void rules_match_timeouts(Sim sim) {
        long mode = sim.pick("mode", 0, 1);
        List<String> missed = new CopyOnWriteArrayList<>();
        sim.server("web", () -> {
                    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 50);
                    server.createContext("/", exchange -> {
                        try (exchange) {
                            String path = exchange.getRequestURI().getPath();
                            boolean reject = mode == 0
                                    && path.endsWith("3")
                                    && !exchange.getRequestHeaders().containsKey("armeria-retry-count");
                            exchange.sendResponseHeaders(reject ? 503 : 200, path.length());
                            exchange.getResponseBody().write(path.getBytes(StandardCharsets.UTF_8));
                        }
                    });
                    server.start();
                    Thread.sleep(Long.MAX_VALUE);
                })
                .readyOnPort(8080);
        sim.workload("app", () -> {
                    RetryRule retry = RetryRule.builder()
                            .onServerErrorStatus()
                            .onTimeoutException()
                            .thenBackoff(Backoff.fixed(100))
                            .orElse((context, cause) -> {
                                if (cause instanceof ResponseTimeoutException) {
                                    missed.add("retry");
                                }
                                return CompletableFuture.completedFuture(RetryDecision.noRetry());
                            });
                    CircuitBreakerRule breaker = CircuitBreakerRule.builder()
                            .onServerErrorStatus()
                            .onTimeoutException()
                            .thenFailure()
                            .orElse((context, cause) -> {
                                if (cause instanceof ResponseTimeoutException) {
                                    missed.add("circuit breaker");
                                }
                                return CompletableFuture.completedFuture(CircuitBreakerDecision.success());
                            });
                    WebClientBuilder builder = WebClient.builder(
                                    "h1c://" + InetAddress.getByName("web").getHostAddress() + ":8080")
                            .responseTimeoutMillis(3000);
                    if (mode == 0) {
                        builder.decorator(RetryingClient.builder(retry)
                                .maxTotalAttempts(3)
                                .responseTimeoutMillisForEachAttempt(800)
                                .newDecorator());
                    } else {
                        builder.decorator(CircuitBreakerClient.newDecorator(
                                CircuitBreaker.builder()
                                        .minimumRequestThreshold(2)
                                        .build(),
                                breaker));
                    }
                    WebClient client = builder.build();
                    return id -> {
                        var response = client.get("/" + id).aggregate().get();
                        if (response.status().code() != 200) {
                            throw new IOException("Status " + response.status());
                        }
                        assertThat(response.contentUtf8()).isEqualTo("/" + id);
                    };
                })
                .threads(2)
                .expecting(FailFastException.class);
        sim.run(Faults.usual().during(Duration.ofSeconds(12)));
        assertThat(missed).as("rules that did not match a timeout").isEmpty();
    }
}
