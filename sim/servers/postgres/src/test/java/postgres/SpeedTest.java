package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import dev.ariadne.sim.world.Trace;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Measures a seed, including its fresh cluster. It needs an idle computer, so it runs only with {@code -Dpostgres.measure=true}. */
@NeedsPostgres
@EnabledIfSystemProperty(named = "postgres.measure", matches = "true")
class SpeedTest {
    private static final int WARM_UP = 5;
    private static final int MEASURED = 15;

    static void statements(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.resources("db/migration/V1__account.sql"));
        sim.clients(2, client -> hundredStatements());
        sim.run();
        assertThat(db.queryLong("select sum(balance) from account")).isEqualTo(100);
    }

    static void hundredStatements() throws SQLException {
        try (Connection connection = Jdbc.connect(Jdbc.URL + "?user=postgres")) {
            for (int i = 0; i < 50; i++) {
                Jdbc.sql(connection, "select balance from account where id = ?", 1 + i % 2);
                Jdbc.sql(connection, "update account set balance = balance + 1 where id = ?", 1 + i % 2);
            }
        }
    }

    @Test
    void a_warm_seed_of_200_statements_takes_at_most_half_a_second() {
        long[] millis = new long[WARM_UP + MEASURED];
        for (int seed = 0; seed < millis.length; seed++) {
            long start = System.nanoTime();
            assertThat(Runs.outcome(new Runs(SpeedTest.class, "statements").seed(seed, new Trace())))
                    .isEqualTo("passed");
            millis[seed] = (System.nanoTime() - start) / 1_000_000;
        }
        long median = Arrays.stream(millis).skip(WARM_UP).sorted().toArray()[MEASURED / 2];
        System.out.println("A warm seed of 200 statements takes " + median + " ms.");
        assertThat(median).isLessThanOrEqualTo(500);
    }
}
