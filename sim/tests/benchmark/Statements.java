import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.postgres.Schema;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** One seed of the benchmark: PostgreSQL boots, and two clients run 200 statements. */
public final class Statements implements Simulation {
    @Override
    public void run(Sim sim) {
        Postgres db = Postgres.on(
                sim, "db", Schema.sql("create table account (id int primary key, balance int); insert into account values (1, 0), (2, 0)"));
        sim.clients(2, client -> runStatements());
        sim.run();
        if (db.queryLong("select sum(balance) from account") != 100) {
            throw Simulator.of(sim).fail("An update is missing.");
        }
    }

    private static void runStatements() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:postgresql://db/app?user=app")) {
            for (int i = 0; i < 50; i++) {
                execute(connection, "select balance from account where id = ?", 1 + i % 2);
                execute(connection, "update account set balance = balance + 1 where id = ?", 1 + i % 2);
            }
        }
    }

    private static void execute(Connection connection, String sql, int id) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, id);
            statement.execute();
        }
    }
}
