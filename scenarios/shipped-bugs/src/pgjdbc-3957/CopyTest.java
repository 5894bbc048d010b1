package org.postgresql;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import org.postgresql.copy.CopyManager;

class CopyTest {
    @SimTest
    void copied_rows_are_read_back(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.sql("create table item (id text); create index on item (id)"));
        sim.workload("app", () -> {
                    HikariDataSource pool = new HikariDataSource();
                    pool.setJdbcUrl(db.url() + "?user=app&socketTimeout=5&connectTimeout=5");
                    pool.setMaximumPoolSize(3);
                    return id -> {
                        try (Connection connection = pool.getConnection()) {
                            connection.createStatement().execute("delete from item where id = '" + id + "'");
                            CopyManager copy =
                                    connection.unwrap(PGConnection.class).getCopyAPI();
                            if (id.endsWith("3")) {
                                copy.copyIn("copy item from stdin").cancelCopy();
                            }
                            assertThat(copy.copyIn("copy item from stdin", new StringReader((id + "\n").repeat(5)), 16))
                                    .isEqualTo(5);
                            StringWriter rows = new StringWriter();
                            copy.copyOut("copy (select id from item where id = '" + id + "') to stdout", rows);
                            assertThat(rows.toString()).isEqualTo((id + "\n").repeat(5));
                        }
                    };
                })
                .every(ofSeconds(3))
                .probeCapacity();
        sim.run(Faults.usual());
    }
}
