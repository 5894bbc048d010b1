package dev.ariadne.sim.postgres;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.linux.server.SqlTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the tables of one database. The responses are part of the run's hash, so a change of a query needs a knob. */
final class DatabaseReader {
    /** Large queries would otherwise be compiled, or return their rows in another order. */
    private static final String SETTINGS =
            "set local jit = off; set local max_parallel_workers_per_gather = 0; set local synchronize_seqscans = off;";

    /** Returns a value that changes with the catalog, and one that changes whenever a writing transaction ends. User objects begin at OID 16384. */
    private static final String VERSIONS = """
            select concat_ws(' ', pg_postmaster_start_time(), pg_backend_pid(), count(*), sum(hashtext(x::text))), txid_current_snapshot()
            from (select xmin x from pg_class where oid >= 16384 union all select xmin from pg_attribute where attrelid >= 16384
                union all select xmin from pg_constraint union all select xmin from pg_namespace) entries""";

    /** See {@link SqlTable#of}. A domain has the category and the output function of its base type. */
    private static final String CATALOG = """
            set local enable_seqscan = off;
            with tables as (
                select c.oid, concat(nullif(nspname, 'public') || '.', relname) as name,
                    format('%s %I.%I t', case relkind when 'r' then 'only' end, nspname, relname) as source
                from pg_class c join pg_namespace n on n.oid = relnamespace
                where relkind in ('r', 'p') and not relispartition and nspname !~ '^(pg_|information_schema$)'
                    and c.oid not in (select objid from pg_depend where classid = 'pg_class'::regclass and deptype = 'e'))
            select c.name, source, a.attname, format('t.%I', a.attname),
                format(case when typoutput = 'byteaout'::regproc then $$encode(t.%I, 'hex')$$
                    when typoutput = 'oidout'::regproc then
                        $$encode(coalesce((select lo_get(m.oid) from pg_largeobject_metadata m where m.oid = t.%1$I), t.%1$I::text::bytea), 'hex')$$
                    when typcategory in ('A', 'C', 'D') then $$to_json(t.%I) #>> '{}'$$
                    when typname = 'money' then 't.%I::numeric'
                    else 't.%I::text' end, a.attname),
                (typoutput in ('byteaout'::regproc, 'oidout'::regproc))::int,
                coalesce((select array_position(conkey, a.attnum) from pg_constraint where conrelid = c.oid and contype = 'p'), 0),
                target.name, target.attname, (a.atthasdef or a.attidentity <> '')::int
            from tables c join pg_attribute a on attrelid = c.oid and attnum > 0 and not attisdropped join pg_type y on y.oid = atttypid
                left join lateral (
                    select r.name, p.attname from pg_constraint join tables r on r.oid = confrelid
                        join pg_attribute p on p.attrelid = confrelid and p.attnum = confkey[1]
                    where conrelid = c.oid and contype = 'f' and conkey = array[a.attnum] order by conname limit 1) target on true
            order by a.attnum""";

    /** See {@link SqlTable#of}. The key of a partition, or a key to one, counts for the partitioned table. */
    private static final String FOREIGN_KEYS = """
            select concat(nullif(cn.nspname, 'public') || '.', c.relname), k.oid, a.attname,
                concat(nullif(pn.nspname, 'public') || '.', p.relname), b.attname
            from pg_constraint k cross join unnest(conkey, confkey) with ordinality pairs (child, parent, position)
                join pg_attribute a on a.attrelid = conrelid and a.attnum = child
                join pg_attribute b on b.attrelid = confrelid and b.attnum = parent
                join pg_class c on c.oid = coalesce(pg_partition_root(conrelid), conrelid) join pg_namespace cn on cn.oid = c.relnamespace
                join pg_class p on p.oid = coalesce(pg_partition_root(confrelid), confrelid) join pg_namespace pn on pn.oid = p.relnamespace
            where contype = 'f' order by conname, k.oid, position""";

    private static final String STATEMENT = "ariadne_tables";

    private final Function<String, List<List<@Nullable String>>> session;
    private final String prefix;
    private List<@Nullable String> versions = new ArrayList<>();
    private List<SqlTable> catalog = List.of();
    private List<Table> tables = List.of();

    /** The rows of the latest read, most of which the next read returns again. */
    private Map<String, List<@Nullable String>> fieldsByRow = new HashMap<>();

    DatabaseReader(Function<String, List<List<@Nullable String>>> session, String prefix) {
        this.session = session;
        this.prefix = prefix;
    }

    /** Returns a value that the last call of {@link #tables} has read. It changes with each write to any database of the server. */
    String version() {
        return versions.toString();
    }

    List<Table> tables() {
        List<@Nullable String> current = query(VERSIONS).get(0);
        if (versions.isEmpty() || !Objects.equals(current.get(0), versions.get(0))) {
            prepare();
        }
        if (!current.equals(versions)) {
            versions = new ArrayList<>(); // a failed read may have lost the prepared statement
            tables = catalog.isEmpty() ? List.of() : read();
            versions = current;
        }
        return tables;
    }

    /** Prepares one statement for all tables, because planning it costs more than running it. */
    private void prepare() {
        catalog = SqlTable.of(query(CATALOG), query(FOREIGN_KEYS), prefix);
        if (!query("select 1 from pg_prepared_statements where name = '" + STATEMENT + "'")
                .isEmpty()) {
            query("deallocate " + STATEMENT);
        }
        if (!catalog.isEmpty()) {
            query(IntStream.range(0, catalog.size())
                    .mapToObj(i -> "(select " + i + ", row(" + catalog.get(i).expressions() + ")::text"
                            + catalog.get(i).from() + ")")
                    .collect(Collectors.joining(" union all ", "prepare " + STATEMENT + " as ", "")));
        }
    }

    private List<Table> read() {
        List<List<List<@Nullable String>>> rows = new ArrayList<>();
        catalog.forEach(table -> rows.add(new ArrayList<>()));
        Map<String, List<@Nullable String>> earlier = fieldsByRow;
        fieldsByRow = new HashMap<>();
        for (List<@Nullable String> row : query("execute " + STATEMENT)) {
            String text = String.valueOf(row.get(1));
            List<@Nullable String> fields = Objects.requireNonNullElseGet(earlier.get(text), () -> fields(text));
            fieldsByRow.put(text, fields);
            rows.get(Integer.parseInt(String.valueOf(row.get(0)))).add(fields);
        }
        return IntStream.range(0, catalog.size())
                .mapToObj(i -> catalog.get(i).withRows(rows.get(i)))
                .toList();
    }

    private List<List<@Nullable String>> query(String sql) {
        return session.apply(SETTINGS + sql);
    }

    /** Parses a row such as {@code (1,,"a ""b"" c")}. An empty field is NULL, and a quoted field doubles its quotes and backslashes. */
    private static List<@Nullable String> fields(String row) {
        List<@Nullable String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 1, start = 1; i < row.length(); i++) {
            char c = row.charAt(i);
            if (isQuoted && (c == '"' || c == '\\') && row.charAt(i + 1) == c) {
                field.append(row.charAt(++i));
            } else if (c == '"') {
                isQuoted = !isQuoted;
            } else if (!isQuoted && (c == ',' || c == ')')) {
                fields.add(i == start ? null : field.toString());
                field.setLength(0);
                start = i + 1;
            } else {
                field.append(c);
            }
        }
        return fields;
    }
}
