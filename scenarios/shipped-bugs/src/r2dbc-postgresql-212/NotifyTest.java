package io.r2dbc.postgresql;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import io.r2dbc.postgresql.api.PostgresqlConnection;
import io.r2dbc.postgresql.api.PostgresqlResult;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Flux;

class NotifyTest {
    @SimTest
    void listeners_receive_notifications(Sim sim) {
        Postgres.on(sim, "db");
        sim.workload("app", () -> {
                    var factory = new PostgresqlConnectionFactory(PostgresqlConnectionConfiguration.builder()
                            .host("db")
                            .database("app")
                            .username("app")
                            .password("secret")
                            .connectTimeout(ofSeconds(2))
                            .build());
                    Map<String, CompletableFuture<String>> deliveries = new ConcurrentHashMap<>();
                    Flux.usingWhen(
                                    factory.create(),
                                    listener -> execute(listener, "LISTEN news").thenMany(listener.getNotifications()),
                                    PostgresqlConnection::close)
                            .retryWhen(errors -> errors.delayElements(ofSeconds(1)))
                            .repeat()
                            .subscribe(notification -> assertThat(deliveries
                                            .get(notification.getParameter())
                                            .complete(notification.getName()))
                                    .isTrue());
                    Thread.sleep(2000);
                    return id -> {
                        deliveries.put(id, new CompletableFuture<>());
                        Flux.usingWhen(
                                        factory.create(),
                                        sender -> execute(sender, "LISTEN news; NOTIFY news, '" + id + "'"),
                                        PostgresqlConnection::close)
                                .timeout(ofSeconds(5))
                                .blockLast();
                        assertThat(deliveries.get(id).get(3, SECONDS)).isEqualTo("news");
                    };
                })
                .threads(1)
                .every(ofSeconds(8));
        sim.run(Faults.of(FaultKind.RESET));
    }

    private static Flux<Integer> execute(PostgresqlConnection connection, String sql) {
        return connection.createStatement(sql).execute().flatMap(PostgresqlResult::getRowsUpdated);
    }
}
