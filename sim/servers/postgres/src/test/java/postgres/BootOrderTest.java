package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Checks what a service finds if it connects once at its start, as a connection pool does by default. */
@NeedsPostgres
class BootOrderTest {
    public static final class Service {
        public static void main(String[] arguments) throws InterruptedException {
            try (Connection connection = DriverManager.getConnection(arguments[0], "app", "")) {
                System.out.println("result: connected to " + connection.getCatalog());
            } catch (SQLException e) {
                System.out.println("result: " + e);
            }
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    private static String startService(Sim sim, String url) {
        Machine service = sim.server("shop", Service.class, url).readyOnLog("result: ");
        sim.awaitReady();
        return service.log();
    }

    @SimTest(seeds = 3)
    void database_is_ready_when_a_service_starts(Sim sim) {
        assertThat(startService(sim, Postgres.on(sim, "db").url())).contains("connected to app");
    }

    @SimTest(seeds = 2)
    void database_is_ready_for_a_service_that_is_added_during_its_boot(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        sim.runFor(Duration.ofNanos(100_000));
        assertThat(startService(sim, db.url())).contains("connected to app");
    }

    @SimTest(seeds = 1)
    @DisabledIfSystemProperty(named = InFallback.PROPERTY, matches = "true")
    void primary_is_ready_without_its_synchronous_standby(Sim sim) {
        Postgres.withStandby(sim, "db", Schema.sql()).synchronous();
        assertThat(startService(sim, "jdbc:postgresql://db1/app")).contains("connected to app");
    }

    @SimTest(seeds = 1)
    @DisabledIfSystemProperty(named = InFallback.PROPERTY, matches = "true")
    void concurrent_boot_can_refuse_the_service(Sim sim) {
        sim.bootDatabasesConcurrently();
        assertThat(startService(sim, Postgres.on(sim, "db").url())).contains("refused");
    }
}
