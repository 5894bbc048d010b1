package postgres;

import static postgres.Jdbc.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/** The operations of a small service, each with a mistake and without it. */
final class Bank {
    private Bank() {}

    static void deposit(Connection connection, String lock) throws SQLException {
        connection.setAutoCommit(false);
        int balance = Integer.parseInt(sql(connection, "select balance from account where id = ?" + lock, 1));
        sql(connection, "update account set balance = ? where id = ?", balance + 10, 1);
        connection.commit();
    }

    static void charge(String request, boolean checksForDuplicate) throws SQLException {
        try (Connection connection = Jdbc.connect(Jdbc.URL + "?user=app&socketTimeout=3")) {
            connection.setAutoCommit(false);
            if (checksForDuplicate) {
                sql(connection, "select pg_advisory_xact_lock(hashtext(?))", request);
            }
            if (!checksForDuplicate || sql(connection, "select 1 from payment where request = ?", request) == null) {
                sql(connection, "insert into payment (id, request) values (?, ?)", UUID.randomUUID(), request);
            }
            connection.commit();
        }
    }
}
