package dev.ariadne.sim.mysql;

import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.linux.server.SqlTable;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.mysql.MySqlServer.Login;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the tables of all databases for the check of effects. It uses the network, so simulated time passes. */
final class MySqlStore implements DataStore {
    /** Prepares the session, and returns values that change with the catalog. A statement is counted when it begins, so its end must be visible too. */
    private static final String VERSION = """
            set lock_wait_timeout = 1, time_zone = '+00:00', sql_mode = '';
            set session transaction isolation level repeatable read;
            show global status where variable_name in ('Com_create_table', 'Com_alter_table', 'Com_drop_table', 'Com_rename_table',
                'Com_drop_index', 'Com_drop_db');
            select id from information_schema.processlist where id <> connection_id() and (info like '%table%' or info like '%drop%')""";

    /** See {@link SqlTable#of}. */
    private static final String CATALOG = """
            select concat_ws('.', nullif(s, database()), t), concat('`', replace(s, '`', '``'), '`.`', replace(t, '`', '``'), '` t'), c, q,
                case when is_binary then concat('hex(', q, ')') when data_type = 'bit' then concat(q, ' + 0')
                    when data_type in ('datetime', 'timestamp') then concat('replace(', q, ', " ", "T")') else q end,
                is_binary, coalesce(key_position, 0), target, target_column, is_generated
            from (select table_schema s, table_name t, column_name c, ordinal_position, data_type, extra like '%auto_increment%' is_generated,
                    concat('t.`', replace(column_name, '`', '``'), '`') q, data_type like '%blob' or data_type like '%binary' is_binary
                from information_schema.columns where USER_SCHEMA) all_columns
            join (select distinct table_schema s, table_name t from information_schema.tables
                where USER_SCHEMA and table_type in ('BASE TABLE', 'SYSTEM VERSIONED')) base_tables using (s, t)
            left join (select s, t, c, max(key_position) key_position, min(if(width = 1, target, null)) target,
                    min(if(width = 1, target_column, null)) target_column
                from (select table_schema s, table_name t, column_name c, if(constraint_name = 'PRIMARY', ordinal_position, 0) key_position,
                        nullif(concat_ws('.', nullif(referenced_table_schema, database()), referenced_table_name), '') target,
                        referenced_column_name target_column,
                        max(ordinal_position) over (partition by table_schema, table_name, constraint_name) width
                    from information_schema.key_column_usage where USER_SCHEMA) key_columns
                group by s, t, c) all_keys using (s, t, c)
            order by ordinal_position""".replace(
                    "USER_SCHEMA", "table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema')");

    /** See {@link SqlTable#of}. */
    private static final String FOREIGN_KEYS = """
            select concat_ws('.', nullif(table_schema, database()), table_name), constraint_name, column_name,
                concat_ws('.', nullif(referenced_table_schema, database()), referenced_table_name), referenced_column_name
            from information_schema.key_column_usage
            where referenced_table_name is not null and table_schema not in ('mysql', 'sys', 'information_schema', 'performance_schema')
            order by 1, 2, ordinal_position""";

    private final Console console;
    private final Machine server;
    private final Login login;
    private String version = "";
    private List<SqlTable> catalog = List.of();

    MySqlStore(Console console, Machine server, Login login) {
        this.console = console;
        this.server = server;
        this.login = login;
    }

    @Override
    public List<Table> tables() {
        List<Response> results = console.call(
                "the query of all tables on " + server.name(),
                () -> QueryClient.inSession(server.name(), login, this::read));
        return IntStream.range(0, catalog.size())
                .mapToObj(i -> catalog.get(i).withRows(results.get(i).rows))
                .toList();
    }

    private List<Response> read(QueryClient client) throws IOException {
        String current = Services.incarnation(server) + " "
                + client.results(VERSION).stream().map(result -> result.rows).toList();
        if (!current.equals(version)) {
            catalog = SqlTable.of(
                    client.results(CATALOG).get(0).rows,
                    client.results(FOREIGN_KEYS).get(0).rows,
                    "");
            version = current;
        }
        return client.results(catalog.stream()
                .map(table -> "select " + table.expressions() + table.from() + ";")
                .collect(Collectors.joining("", "start transaction with consistent snapshot, read only;", "commit")));
    }
}
