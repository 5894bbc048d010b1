package shedlock;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Breaks the connection during the first INSERT of a lock, on a real PostgreSQL server. It does not use Ariadne. The
 * argument is the JDBC URL of a scratch database, whose table {@code shedlock} is dropped and created again.
 */
public final class MissingRow {
    public static void main(String[] arguments) throws Exception {
        DriverManagerDataSource database = new DriverManagerDataSource(arguments[0]);
        JdbcTemplate sql = new JdbcTemplate(database);
        sql.execute("drop table if exists shedlock");
        sql.execute(
                "create table shedlock (name text primary key, lock_until timestamp, locked_at timestamp, locked_by text)");
        LockProvider provider = new JdbcTemplateLockProvider(database);

        CompletableFuture<Boolean> first;
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            // The table lock delays the INSERT until its session has been terminated.
            connection.setAutoCommit(false);
            statement.execute("lock table shedlock");
            first = CompletableFuture.supplyAsync(() -> tryToLock(provider));
            while (sql.queryForList("select pg_terminate_backend(pid, 5000) from pg_stat_activity"
                            + " where datname = current_database() and wait_event_type = 'Lock'")
                    .isEmpty()) {
                Thread.sleep(100);
            }
        }
        System.out.println("first attempt: " + first.get());
        for (int i = 0; i < 3; i++) {
            Thread.sleep(2_000);
            System.out.println("later attempt: " + tryToLock(provider));
        }
        System.out.println("rows: " + sql.queryForList("select * from shedlock"));
        System.out.println("after a restart: " + tryToLock(new JdbcTemplateLockProvider(database)));
    }

    private static boolean tryToLock(LockProvider provider) {
        return provider.lock(new LockConfiguration(Instant.now(), "job", Duration.ofSeconds(1), Duration.ZERO))
                .isPresent();
    }
}
