package mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.mysql.MySql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Skips the tests of its subclasses without the server, unless {@code -Dservers.required=true} is given, as it is in CI. */
@Tag("live")
abstract class NeedsMySql {
    @BeforeAll
    static void requireServer() {
        MySql.whyUnavailable().ifPresent(reason -> {
            assertThat(Boolean.getBoolean("servers.required")).as(reason).isFalse();
            Assumptions.abort(reason);
        });
    }

    static Connection connect(MySql db) throws SQLException {
        return DriverManager.getConnection(db.url() + "?connectTimeout=2000&socketTimeout=2000", "app", "");
    }
}
