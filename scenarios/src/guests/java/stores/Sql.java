package stores;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;

/** A table of an embedded database, in auto-commit mode. */
class Sql implements Keeper.Store {
    private final Connection connection;

    Sql(Driver driver, String url, String bytes) throws SQLException {
        connection = driver.connect(url, new Properties());
        try (ResultSet tables = connection.getMetaData().getTables(null, null, "TEXTS", null)) {
            if (!tables.next()) {
                connection.createStatement().execute("CREATE TABLE TEXTS (ID BIGINT PRIMARY KEY, TEXT " + bytes + ")");
            }
        }
    }

    @Override
    public void put(long number, byte[] text) throws SQLException {
        if (get(number) != null) {
            return; // the row was written, but never acknowledged
        }
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO TEXTS VALUES (?, ?)")) {
            insert.setLong(1, number);
            insert.setBytes(2, text);
            insert.execute();
        }
    }

    @Override
    public byte[] get(long number) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT TEXT FROM TEXTS WHERE ID = ?")) {
            select.setLong(1, number);
            ResultSet found = select.executeQuery();
            return found.next() ? found.getBytes(1) : null;
        }
    }
}
