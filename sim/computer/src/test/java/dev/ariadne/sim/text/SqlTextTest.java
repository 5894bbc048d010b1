package dev.ariadne.sim.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SqlTextTest {
    /** Returns a list of twenty elements, in which a number replaces each {@code #} of the pattern. */
    private static String list(String pattern) {
        return IntStream.rangeClosed(1, 20)
                .mapToObj(i -> pattern.replace("#", Integer.toString(i)))
                .collect(Collectors.joining(","));
    }

    private static String shorten(String sql) {
        return SqlText.shorten(sql, 100);
    }

    @Test
    void short_statement_only_loses_its_line_breaks() {
        assertThat(shorten("select id, name, price, stock, color\n  from book where name = 'a  b'"))
                .isEqualTo("select id, name, price, stock, color from book where name = 'a  b'");
    }

    @Test
    void query_loses_its_columns() {
        assertThat(shorten(
                        "/* load */ select " + list("g1_0.c#") + " from shop_group g1_0 where g1_0.id='7' for update"))
                .isEqualTo("select ... from shop_group g1_0 where g1_0.id='7' for update");
        assertThat(shorten(
                        "SELECT DISTINCT " + list("t1.C# AS a#") + " FROM BOOK t1, SHELF t0 WHERE (t0.ID = t1.SHELF)"))
                .isEqualTo("SELECT DISTINCT ... FROM BOOK t1, SHELF t0 WHERE (t0.ID = t1.SHELF)");
        assertThat(shorten("select extract(day from x), 'from', " + list("`from#`") + " from `book` where `id` = 1"))
                .isEqualTo("select ... from `book` where `id` = 1");
    }

    @Test
    void joins_and_common_tables_yield_to_the_condition() {
        String joins = " left join author a1_0 on a1_0.id=b1_0.author_id left join shelf s1_0 on s1_0.id=b1_0.shelf_id";
        assertThat(shorten("select " + list("b1_0.c#") + " from book b1_0" + joins + " where b1_0.id=7"))
                .isEqualTo(
                        "select ... from book b1_0 left join author a1_0 on ... left join shelf s1_0 on ... where b1_0.id=7");
        assertThat(shorten("select " + list("b1_0.c#") + " from book b1_0" + joins.repeat(9) + " where b1_0.id=7"))
                .isEqualTo("select ... from book b1_0 left join author a1_0 on ... where b1_0.id=7");
        assertThat(shorten("with sold as (select id from book where "
                        + list("c#=1").replace(",", " or ") + ") select 1 from sold"))
                .isEqualTo("with sold as (...) select 1 from sold");
    }

    @Test
    void write_keeps_its_first_and_last_values() {
        assertThat(shorten("insert into book (" + list("column#") + ") values (" + list("'value #'")
                        + ") on conflict do nothing"))
                .isEqualTo("insert into book (...) values ('value 1','value 2',...,'value 20') on conflict do nothing");
        assertThat(shorten("update book set " + list("column#='a, b'") + " where id='7' and version=3"))
                .isEqualTo(
                        "update book set column1='a, b',column2='a, b',...,column20='a, b' where id='7' and version=3");
        assertThat(shorten("delete from book where id in (" + list("'number #'") + ") and shelf = 2"))
                .startsWith("delete from book where id in ('number 1',")
                .endsWith(",'number 20') and shelf = 2")
                .hasSizeLessThanOrEqualTo(100);
        assertThat(shorten("insert into book values " + list("(#, 'a')") + " returning id"))
                .isEqualTo("insert into book values (1, 'a'),... returning id");
    }

    @Test
    void condition_may_exceed_the_length() {
        String condition = " where " + list("c#=1").replace(",", " and ");
        assertThat(shorten("delete from book" + condition)).isEqualTo("delete from book" + condition);
    }

    @Test
    void malformed_text_is_shortened_too() {
        List<String> words = List.of(
                "select",
                "distinct",
                "from",
                "into",
                "set",
                "values",
                "in",
                "join",
                "on",
                "as",
                "(",
                ")",
                ",",
                ".",
                "'",
                "\"",
                "/*",
                ";",
                "name");
        Random random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            String sql = random.ints(random.nextInt(40), 0, words.size())
                    .mapToObj(words::get)
                    .collect(Collectors.joining(" "));
            assertThat(SqlText.shorten(sql, 10)).as(sql).hasSizeLessThanOrEqualTo(sql.length() + 40);
        }
    }
}
