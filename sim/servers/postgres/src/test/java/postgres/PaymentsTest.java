package postgres;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** The example of the manual. */
@NeedsPostgres
class PaymentsTest {
    @SimTest(seeds = 5)
    void each_order_is_charged_once(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table charge (order_id int unique)"));
        sim.clients(3, client -> client.retry(() -> charge(db.url(), client.id())));
        sim.run(Faults.of(CRASH, PARTITION).plus(db.lostCommitResponse()));
        assertThat(db.queryColumn("select order_id from charge")).containsExactlyInAnyOrder("1", "2", "3");
    }

    static void charge(String url, int order) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url + "?socketTimeout=5", "app", "")) {
            connection.createStatement().execute("insert into charge values (" + order + ") on conflict do nothing");
        }
    }

    @Test
    void the_manual_shows_this_test() throws Exception {
        String example =
                Files.readString(Path.of("../../../docs/servers.md")).split("```(java)?\n(import .*\n+)*", -1)[1];
        assertThat(Files.readString(Path.of("src/test/java/postgres/PaymentsTest.java")))
                .containsIgnoringWhitespaces(example.replace("@SimTest", "@SimTest(seeds = 5)"));
    }
}
