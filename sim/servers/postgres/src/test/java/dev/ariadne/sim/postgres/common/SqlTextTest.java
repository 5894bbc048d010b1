package dev.ariadne.sim.postgres.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.postgres.fallback.Unsupported;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what is concluded from the text of a statement. */
class SqlTextTest {
    private static RowAccess access(String sql, String... parameters) {
        return RowAccess.of(new Statement(
                sql,
                Stream.of(parameters)
                        .map(text -> new Value(0, false, text.getBytes(UTF_8)))
                        .toList(),
                0,
                0));
    }

    @Test
    void the_statements_of_an_orm_name_their_row() {
        assertThat(access("select p1_0.id,p1_0.stock from shop.product p1_0 where p1_0.id=$1", "7"))
                .isEqualTo(new RowAccess(false, Set.of("product"), Map.of("id", "7"), Set.of(), Map.of()));
        assertThat(access("UPDATE \"Product\" SET price=$1,stock=-3 WHERE (id=$2 and kind = 'a'::text)", "5", "7"))
                .isEqualTo(new RowAccess(
                        true,
                        Set.of("Product"),
                        Map.of("id", "7", "kind", "a"),
                        Set.of("price", "stock"),
                        Map.of("price", "5", "stock", "-3")));
    }

    @Test
    void a_value_that_depends_on_the_row_does_not_overwrite() {
        RowAccess update = access("update t set a = a + 1, b = greatest(b, 2) where id = 1");
        assertThat(update.assigned()).containsExactly("a", "b");
        assertThat(update.overwritten()).isEmpty();
    }

    @Test
    void alternatives_name_no_row() {
        assertThat(access("update t set a = 1 where id = 1 and b = 2 or c = 3").key())
                .isEmpty();
    }

    @Test
    void only_real_uses_of_a_feature_are_rejected() {
        assertThatCode(
                        () -> Unsupported.check(
                                "db",
                                "select 'pg_read_file(', $x$ pg_stat_io $x$, copy, extract(day from '1 day'::interval) /* lo_import( */"))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> Unsupported.check("db", "select 1; COPY t FROM 'data.csv'"))
                .hasMessageContaining("accesses a real file");
        assertThatThrownBy(() -> Unsupported.check("db", "select * from pg_catalog.PG_STAT_IO"))
                .hasMessageContaining("background processes in pg_stat_io");
    }

    @Test
    void a_long_literal_is_one_token() {
        assertThat(SqlToken.split("select '" + "a''".repeat(100_000) + "'")).hasSize(2);
    }
}
