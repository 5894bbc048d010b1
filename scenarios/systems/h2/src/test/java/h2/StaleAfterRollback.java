package h2;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Loses an update at the level SERIALIZABLE, on one thread. It does not use Ariadne. An argument extends the URL. */
public final class StaleAfterRollback {
    public static void main(String[] arguments) throws SQLException {
        String url = "jdbc:h2:mem:test" + String.join("", arguments);
        try (Connection a = DriverManager.getConnection(url);
                Connection b = DriverManager.getConnection(url)) {
            b.createStatement().execute("create table account (balance int) as values 0");
            a.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            a.setAutoCommit(false);
            PreparedStatement balance = a.prepareStatement("select balance from account");

            read(balance);
            b.createStatement().execute("update account set balance = balance + 100");
            read(balance); // This correctly returns 0, from the snapshot.
            a.rollback();

            int value = read(balance);
            a.createStatement().execute("update account set balance = " + (value + 1));
            a.commit();
            System.out.println("read " + value + ", final balance " + read(balance));
        }
    }

    private static int read(PreparedStatement query) throws SQLException {
        try (ResultSet result = query.executeQuery()) {
            result.next();
            return result.getInt(1);
        }
    }
}
