package postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.postgres.Postgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** The release let a service connect at its start without retries, but none of its tests did so. */
class ServiceStartTest {
    public static final class Service {
        public static void main(String[] arguments) throws SQLException, InterruptedException {
            try (Connection connection = DriverManager.getConnection(arguments[0], "app", "")) {
                System.out.println("connected to " + connection.getCatalog());
                Thread.sleep(Long.MAX_VALUE);
            }
        }
    }

    @SimTest(seeds = 1)
    void service_connects_at_its_start(Sim sim) {
        Postgres db = Postgres.on(sim, "db");
        Machine service = sim.server("shop", Service.class, db.url()).readyOnLog("connected");
        sim.awaitReady();
        assertThat(service.log()).contains("connected to app").doesNotContain("refused");
    }
}
