package h2;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Locks rows in random order until H2 reports an error other than a deadlock or a timeout. It does not use Ariadne. */
public final class DeadlockRace {
    private static final String URL = "jdbc:h2:mem:test;LOCK_TIMEOUT=100";

    public static void main(String[] arguments) throws Exception {
        try (Connection connection = DriverManager.getConnection(URL)) {
            connection
                    .createStatement()
                    .execute("create table t (id int primary key) as select x from system_range(0, 2)");
            CompletableFuture<String> result = new CompletableFuture<>();
            for (int i = 0; i < 8; i++) {
                new Thread(() -> lockRows(result)).start();
            }
            System.out.println(
                    result.completeOnTimeout("no error", 60, TimeUnit.SECONDS).get());
        }
    }

    private static void lockRows(CompletableFuture<String> result) {
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement lock = connection.prepareStatement("select * from t where id = ? for update")) {
            connection.setAutoCommit(false);
            while (!result.isDone()) {
                try {
                    for (int i = 0; i < 3; i++) {
                        lock.setInt(1, ThreadLocalRandom.current().nextInt(3));
                        lock.executeQuery().close();
                    }
                    connection.commit();
                } catch (SQLTransactionRollbackException | SQLTimeoutException expected) {
                    connection.rollback();
                }
            }
        } catch (SQLException e) {
            result.complete(e.toString());
        }
    }
}
