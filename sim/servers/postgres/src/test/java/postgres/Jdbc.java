package postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;
import org.postgresql.Driver;

/** Shortens the JDBC code of the tests. */
final class Jdbc {
    static final String URL = "jdbc:postgresql://db/app";

    private Jdbc() {}

    static Connection connect() throws SQLException {
        return connect(URL + "?user=app");
    }

    static Connection connect(String url) throws SQLException {
        return new Driver().connect(url, new Properties());
    }

    /** Returns the first value of the result, or null if there is none. */
    static String sql(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            ResultSet rows = statement.execute() ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : null;
        }
    }

    /** Returns the SQLSTATE with which a statement fails, or "ok". */
    static String state(Connection connection, String sql) {
        try {
            sql(connection, sql);
            return "ok";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }
}
