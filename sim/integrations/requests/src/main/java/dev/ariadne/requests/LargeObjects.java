package dev.ariadne.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.requests.TableSchema.Column;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The large objects of a PostgreSQL database, in which its driver stores a {@code Clob} or a {@code Blob}. A row has only the OID. */
final class LargeObjects {
    private final Connection connection;
    private final Set<String> oids = new HashSet<>();

    /** The OID matters for restoring a row, but the comparison sees only the text of the content. */
    record Value(String oid, String hex) {
        @Override
        public String toString() {
            byte[] bytes = HexFormat.of().parseHex(hex);
            String text = new String(bytes, UTF_8);
            return Arrays.equals(text.getBytes(UTF_8), bytes) ? text : "\\x" + hex;
        }

        /** The object may have been changed in place, or deleted. */
        void restore(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute("select lo_unlink(oid) from pg_largeobject_metadata where oid = " + oid);
                statement.execute("select lo_from_bytea(" + oid + ", decode('" + hex + "', 'hex'))");
            }
        }
    }

    LargeObjects(Connection connection, Dialect dialect) throws SQLException {
        this.connection = connection;
        if (dialect == Dialect.POSTGRES) {
            try (Statement statement = connection.createStatement();
                    ResultSet found = statement.executeQuery("select oid from pg_largeobject_metadata")) {
                while (found.next()) {
                    oids.add(found.getString(1));
                }
            }
        }
    }

    /** Replaces the OIDs by their objects. A text can equal an OID by chance, so a column of texts must have nothing but OIDs. */
    void resolve(List<Column> columns, List<List<@Nullable Object>> rows) throws SQLException {
        for (int index = 0; index < columns.size() && !oids.isEmpty(); index++) {
            int at = index;
            String type = columns.get(at).typeName();
            if (type.equals("oid")
                    || type.equals("lo")
                    || (type.equals("text") // Hibernate stores the OID of a @Lob in such a column too
                            && rows.stream().allMatch(row -> row.get(at) == null || oids.contains(row.get(at))))) {
                for (List<@Nullable Object> row : rows) {
                    if (row.get(at) instanceof String oid && oids.contains(oid)) {
                        row.set(at, read(oid));
                    }
                }
            }
        }
    }

    private Value read(String oid) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("select encode(lo_get(?::oid), 'hex')")) {
            statement.setString(1, oid);
            try (ResultSet content = statement.executeQuery()) {
                content.next();
                return new Value(oid, content.getString(1));
            }
        }
    }
}
