package postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static postgres.Jdbc.sql;

import com.zaxxer.hikari.HikariDataSource;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;

/** Runs the usual libraries of a service, unmodified. */
@NeedsPostgres
@Tag("nightly")
class LibrariesTest {
    static final class Migrate {
        public static void main(String[] arguments) {
            Flyway.configure().dataSource(Jdbc.URL, "app", "").load().migrate();
        }
    }

    @SimTest(seeds = 2)
    void a_pool_recovers_from_a_restart(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.resources("db/migration/V1__account.sql"));
        sim.call(client -> {
            try (HikariDataSource pool = new HikariDataSource()) {
                pool.setDriverClassName("org.postgresql.Driver");
                pool.setJdbcUrl(db.url());
                pool.setUsername("any name");
                pool.setPassword("any password");
                pool.setMaximumPoolSize(3);
                for (int round = 0; round < 2; round++) {
                    client.retry(() -> {
                        try (Connection connection = pool.getConnection()) {
                            sql(connection, "update account set balance = balance + 1 where id = ?", 1);
                        }
                    });
                    db.machine().kill();
                    db.machine().start();
                }
            }
            return null;
        });
        assertThat(db.queryLong("select balance from account where id = 1")).isEqualTo(2);
    }

    @SimTest(seeds = 2)
    void two_instances_of_flyway_apply_each_migration_once(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        sim.clients(2, client -> Migrate.main(new String[0]));
        sim.run();
        assertThat(db.queryColumn("select version from flyway_schema_history where success order by 1"))
                .containsExactly("1", "2");
    }

    @SimTest(seeds = 2)
    void the_service_finds_nothing_to_migrate_in_a_prepared_schema(Sim sim) {
        Postgres db = Postgres.on(sim, "shop", Schema.migration(Migrate.class));

        int executed = sim.call(() -> Flyway.configure()
                .dataSource(db.url(), "service", "secret")
                .load()
                .migrate()
                .migrationsExecuted);

        assertThat(executed).isZero();
        assertThat(db.queryLong("select count(*) from flyway_schema_history")).isEqualTo(2);
    }

    @SimTest(seeds = 2)
    void a_migration_is_prepared_before_the_run(Sim sim) {
        Postgres db = Postgres.on(sim, "db", Schema.migration(Migrate.class));
        assertThat(db.queryColumn("select version || ' ' || installed_on::date from flyway_schema_history order by 1"))
                .containsExactly("1 2026-01-01", "2 2026-01-01");
        assertThat(db.queryLong("select count(*) from payment")).isZero();
        db.execute("insert into payment (request) values ('not seen by the next seed')");
        assertThat(sim.call(() -> sql(Jdbc.connect(), "select count(*) from payment")))
                .isEqualTo("1");
    }
}
