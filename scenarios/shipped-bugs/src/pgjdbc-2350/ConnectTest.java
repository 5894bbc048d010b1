package org.postgresql;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;

class ConnectTest {
    @SimTest
    void connections_honor_their_parameters(Sim sim) {
        Postgres.on(sim, "db");
        long loginTimeout = sim.pick("login-timeout", 0, 1) * 3;
        String hosts = sim.pick("unavailable-first-host", 0, 1) == 1 ? "db:5433,db:5432" : "db:5432";
        String url = "jdbc:postgresql://" + hosts
                + "/app?connectTimeout=2&socketTimeout=2&tcpKeepAlive=true&loginTimeout=" + loginTimeout;
        List<String> options = List.of(
                "sslmode=disable",
                "sslmode=allow",
                "targetServerType=primary",
                "targetServerType=preferSecondary",
                "loadBalanceHosts=true",
                "assumeMinServerVersion=9.4",
                "preferQueryMode=simple",
                "readOnly=true&readOnlyMode=always");
        sim.workload("app", id -> {
                    String option = options.get(Math.floorMod(id.hashCode(), options.size()));
                    long start = System.nanoTime();
                    try (Connection connection = DriverManager.getConnection(
                            url + "&ApplicationName=" + id + "&" + option, "app", "secret")) {
                        assertThat(loginTimeout == 0 || System.nanoTime() - start < SECONDS.toNanos(4))
                                .as("the login is within its timeout")
                                .isTrue();
                        assertThat(connection.getNetworkTimeout()).isEqualTo(2000);
                        var rows = connection.createStatement().executeQuery("show application_name");
                        assertThat(rows.next()).isTrue();
                        assertThat(rows.getString(1)).isEqualTo(id);
                    }
                })
                .threads(2)
                .every(ofSeconds(8))
                .within(ofSeconds(loginTimeout == 0 ? 25 : 5));
        sim.run(Faults.usual());
    }
}
