package dev.ariadne.sim.linux.server;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the possible writes of a SQL request that the server's response does not report. An unknown function counts as a write, because a needless
 * fault costs only one run, whereas a missed commit makes the sweep's coverage untrue.
 */
public final class SqlWords {
    /** The keywords and types that can precede a parenthesis. */
    private static final Set<String> KEYWORDS = setOf("""
            against all and any array as between binary by case char conflict copy cube decimal distinct else except exists explain filter
            first from group having ilike in index intersect interval join key lateral like limit match materialized next not numeric
            offset on or over partition returning rollup row select set sets some then time timestamp union using value values varchar
            varying when where
            """);

    /** Common functions of PostgreSQL and MySQL that change no data. */
    private static final Set<String> BUILT_IN = setOf("""
            abs age array_agg array_length array_to_string avg bin_to_uuid bool_and bool_or cardinality cast ceil char_length
            clock_timestamp coalesce concat concat_ws connection_id convert count curdate current_database current_schema current_schemas
            current_setting current_timestamp currval database date date_add date_format date_part date_sub date_trunc datediff dense_rank
            extract floor from_unixtime gen_random_uuid generate_series greatest group_concat hex if ifnull instr json_agg
            json_build_object json_extract json_object json_unquote jsonb_agg jsonb_build_object lag last_insert_id lead least left length
            locate lower make_interval max md5 min mod now nullif pg_backend_pid pg_get_expr pg_get_indexdef pg_get_keywords
            pg_is_in_recovery position rand random rank replace right round row_number row_to_json string_agg substr substring sum
            timestampdiff to_char to_json to_jsonb to_timestamp trim unhex unix_timestamp unnest upper user utc_timestamp uuid uuid_to_bin
            version
            """);

    /** After these words, a name with a parenthesis is a table or a type. */
    private static final Set<String> BEFORE_TABLE_OR_TYPE = setOf(":: as into recursive with");

    private final List<String> words;

    /** @param tokens the names, literals and symbols of the request with their quotes, without comments */
    public SqlWords(Stream<String> tokens) {
        words = tokens.map(token -> token.toLowerCase(Locale.ROOT)).toList();
    }

    private static Set<String> setOf(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }

    /** Returns whether any statement of the request begins with one of the keywords. */
    public boolean hasStatement(String... keywords) {
        return hasAfter(";", keywords);
    }

    /** Returns whether one of the keywords directly follows the given word. */
    public boolean hasAfter(String previous, String... keywords) {
        List<String> wanted = List.of(keywords);
        return IntStream.range(0, words.size()).anyMatch(i -> at(i - 1).equals(previous) && wanted.contains(at(i)));
    }

    public boolean has(String keyword) {
        return words.contains(keyword);
    }

    /** Returns whether the request calls a function that may change data. */
    public boolean callsUnknownFunction() {
        return IntStream.range(1, words.size()).anyMatch(i -> at(i).equals("(") && isUnknownFunction(i - 1));
    }

    private boolean isUnknownFunction(int index) {
        String name = at(index);
        boolean isName = Character.isLetterOrDigit(name.codePointAt(0)) || "_$\"`".indexOf(name.charAt(0)) >= 0;
        boolean hasSchema = at(index - 1).equals(".");
        if (!isName || BEFORE_TABLE_OR_TYPE.contains(at(index - (hasSchema ? 3 : 1)))) {
            return false;
        }
        return (hasSchema && !at(index - 2).equals("pg_catalog"))
                || !(KEYWORDS.contains(name) || BUILT_IN.contains(name));
    }

    /** The start of the request is like the end of an earlier statement. */
    private String at(int index) {
        return index < 0 ? ";" : words.get(index);
    }
}
