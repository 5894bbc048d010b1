package dev.ariadne.requests;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The databases whose rows can be restored. Their drivers are written in Java, so they reach only the simulated disk and the simulated network. Any
 * other driver may use native code, which could change a real database.
 */
enum Dialect {
    H2("SET REFERENTIAL_INTEGRITY FALSE", "SET REFERENTIAL_INTEGRITY TRUE"),
    POSTGRES("SET session_replication_role = replica", "RESET session_replication_role"),
    MYSQL("SET FOREIGN_KEY_CHECKS = 0", "SET FOREIGN_KEY_CHECKS = 1");

    final String suspendForeignKeys;
    final String resumeForeignKeys;

    /** A value that has no faithful text. */
    private record Bytes(String hex) {
        @Override
        public String toString() {
            return "\\x" + hex;
        }
    }

    Dialect(String suspendForeignKeys, String resumeForeignKeys) {
        this.suspendForeignKeys = suspendForeignKeys;
        this.resumeForeignKeys = resumeForeignKeys;
    }

    static Dialect of(DatabaseMetaData database) throws SQLException, NotCheckableException {
        String product = database.getDatabaseProductName();
        return switch (product) {
            case "H2" -> H2;
            case "PostgreSQL" -> POSTGRES;
            case "MySQL", "MariaDB" -> MYSQL;
            default ->
                throw new NotCheckableException(
                        "The service uses " + product + ", but only H2, PostgreSQL and MySQL are supported.");
        };
    }

    String quoted(String name) {
        String quote = this == MYSQL ? "`" : "\"";
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Returns the words with which an insertion sets a key that the database normally generates. */
    String overridingKeys(Connection connection) throws SQLException {
        boolean isNeeded =
                this == POSTGRES || (this == H2 && connection.getMetaData().getDatabaseMajorVersion() > 1);
        return isNeeded ? " OVERRIDING SYSTEM VALUE" : "";
    }

    /** Returns a value that can be compared with {@code equals}, and that {@link #bind} writes back without a loss. */
    @Nullable
    Object read(ResultSet row, int column, TableSchema.Column type) throws SQLException {
        if (this == POSTGRES || type.typeName().equalsIgnoreCase("UUID")) {
            return row.getString(column);
        }
        // MySQL's driver would turn a year into a date, which the server rejects.
        switch (type.typeName().equalsIgnoreCase("YEAR") ? Types.BIT : type.jdbcType()) {
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT -> {
                byte[] bytes = row.getBytes(column);
                return bytes == null ? null : new Bytes(HexFormat.of().formatHex(bytes));
            }
            case Types.ARRAY -> {
                java.sql.Array array = row.getArray(column);
                return array == null ? null : Arrays.asList((Object[]) array.getArray());
            }
            case Types.BIT -> {
                long bits = row.getLong(column);
                return row.wasNull() ? null : Long.valueOf(bits);
            }
            default -> {
                return row.getString(column);
            }
        }
    }

    /** Returns the placeholder for a value. H2 would store a plain text as a JSON string. */
    String placeholder(TableSchema.Column type) {
        return this == H2 && type.typeName().equalsIgnoreCase("JSON") ? "? FORMAT JSON" : "?";
    }

    void bind(PreparedStatement statement, int index, @Nullable Object value) throws SQLException {
        if (this == POSTGRES) {
            // The server parses the text as the type of its column.
            statement.setObject(index, value instanceof LargeObjects.Value object ? object.oid() : value, Types.OTHER);
        } else if (value instanceof Bytes bytes) {
            statement.setBytes(index, HexFormat.of().parseHex(bytes.hex));
        } else {
            statement.setObject(index, value instanceof List<?> elements ? elements.toArray() : value);
        }
    }
}
