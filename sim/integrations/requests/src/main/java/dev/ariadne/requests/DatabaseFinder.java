package dev.ariadne.requests;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;

/** Finds the databases behind the data sources of a service, and reads their definitions. */
final class DatabaseFinder {
    private static final Set<String> MYSQL_SYSTEM_CATALOGS =
            Set.of("mysql", "sys", "information_schema", "performance_schema");

    private final Map<String, DataSource> sourcesByUrl = new LinkedHashMap<>();

    /** Has the server and the name of each catalog that already belongs to a data source. */
    private final Set<List<String>> assignedCatalogs = new HashSet<>();

    private DatabaseFinder() {}

    /**
     * Returns each database once, even if several data sources lead to it.
     *
     * @param transactions the connections to use for some URLs, because their locks could block another connection
     */
    static List<Database> allOf(List<DataSource> sources, Map<String, Connection> transactions)
            throws SQLException, NotCheckableException {
        DatabaseFinder finder = new DatabaseFinder();
        for (DataSource source : sources) {
            try (Connection connection = source.getConnection()) {
                String url = ConnectionUsage.urlOf(connection);
                finder.sourcesByUrl.putIfAbsent(url, source);
                finder.assignedCatalogs.add(List.of(serverOf(url), String.valueOf(connection.getCatalog())));
            }
        }
        List<Database> all = new ArrayList<>();
        for (Map.Entry<String, DataSource> entry : finder.sourcesByUrl.entrySet()) {
            try (Connection own = entry.getValue().getConnection()) {
                String url = entry.getKey();
                Connection connection = transactions.getOrDefault(url, own);
                Dialect dialect = Dialect.of(connection.getMetaData());
                String prefix = all.isEmpty() ? "" : "db" + (all.size() + 1) + ".";
                List<TableSchema> tables =
                        TableSchema.allOf(connection, dialect, finder.catalogsOf(connection, dialect, url), prefix);
                all.add(new Database(entry.getValue(), url, dialect, tables));
            }
        }
        return all;
    }

    private static String serverOf(String url) {
        return url.replaceFirst("(//[^/]*)/.*", "$1");
    }

    /** A MySQL connection reaches all databases of its server. Those without a data source of their own belong to the first one that sees them. */
    private List<String> catalogsOf(Connection connection, Dialect dialect, String url) throws SQLException {
        List<String> catalogs = new ArrayList<>();
        String own = connection.getCatalog();
        if (dialect != Dialect.MYSQL || (own != null && !own.isEmpty())) {
            catalogs.add(own);
        }
        if (dialect == Dialect.MYSQL) {
            try (ResultSet found = connection.getMetaData().getCatalogs()) {
                while (found.next()) {
                    String name = found.getString(1);
                    if (!MYSQL_SYSTEM_CATALOGS.contains(name) && assignedCatalogs.add(List.of(serverOf(url), name))) {
                        catalogs.add(name);
                    }
                }
            }
        }
        return catalogs;
    }
}
