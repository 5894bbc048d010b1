package dev.ariadne.sim.postgres.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class SqlDecoderTest {
    private static final byte[] STARTUP = Message.startup("alice", "app");
    private static final byte[] READY = messages("ZI");

    /** Executes {@code select $1} with the text "it's", and then "commit". */
    private static final byte[] REQUESTS = messages(
            "P\0select  $1 -- comment\0\0\0",
            "B\0\0\0\0\0\1\0\0\0\4it's\0\0",
            "E\0\0\0\0\0",
            "P\0commit\0\0\0",
            "B\0\0\0\0\0\0\0\0",
            "E\0\0\0\0\0",
            "S");

    private static final byte[] RESPONSES =
            messages("1", "2", "D\0\1\0\0\0\4it's", "CSELECT 1\0", "1", "2", "CCOMMIT\0", "ZI");

    /** Encodes messages whose first character is their type. */
    private static byte[] messages(String... texts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String text : texts) {
            bytes.writeBytes(new Message(text.charAt(0), 0, text.substring(1).getBytes(ISO_8859_1)).encode());
        }
        return bytes.toByteArray();
    }

    private static SqlDecoder connected() {
        SqlDecoder decoder = new SqlDecoder();
        assertThat(decoder.request(STARTUP, STARTUP.length)).isEqualTo("connect to app as alice");
        assertThat(decoder.response(READY, READY.length)).isEmpty();
        return decoder;
    }

    @Test
    void messages_can_arrive_one_byte_at_a_time() {
        SqlDecoder decoder = connected();
        StringBuilder text = new StringBuilder();
        for (byte next : REQUESTS) {
            text.append(decoder.request(new byte[] {next}, 1));
        }
        assertThat(text).hasToString("select 'it''s'commit");
        assertThat(decoder.response(RESPONSES, RESPONSES.length)).isEqualTo("1 row: it's; COMMIT");
    }

    @Test
    void an_error_skips_the_rest_of_a_pipeline() {
        SqlDecoder decoder = connected();
        decoder.request(REQUESTS, REQUESTS.length);
        byte[] error = messages("ESERROR\0C40P01\0Mdeadlock detected\0\0", "ZE");
        assertThat(decoder.response(error, error.length)).isEqualTo("ERROR 40P01: deadlock detected");
        decoder.request(REQUESTS, REQUESTS.length);
        assertThat(decoder.response(RESPONSES, RESPONSES.length)).isEqualTo("1 row: it's; COMMIT");
    }

    @Test
    void corrupted_data_gives_one_line_and_no_exception() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] requests = REQUESTS.clone();
            byte[] responses = RESPONSES.clone();
            requests[random.nextInt(requests.length)] = (byte) random.nextInt();
            responses[random.nextInt(responses.length)] = (byte) random.nextInt();
            SqlDecoder decoder = connected();
            assertThat(decoder.request(requests, requests.length) + decoder.response(responses, responses.length))
                    .doesNotContain("\n");
        }
    }

    @Test
    void only_the_commit_of_a_change_is_an_effect() {
        SqlDecoder decoder = connected();
        assertThat(commits(decoder, "SELECT 1", 'I')).isFalse();
        assertThat(commits(decoder, "INSERT 0 1", 'I')).isTrue();
        assertThat(commits(decoder, "CREATE TABLE", 'I')).isTrue();
        assertThat(commits(decoder, "UPDATE 1", 'T')).isFalse();
        assertThat(commits(decoder, "COMMIT", 'I')).isTrue();
        assertThat(commits(decoder, "UPDATE 1", 'T')).isFalse();
        assertThat(commits(decoder, "ROLLBACK", 'I')).isFalse();
    }

    @Test
    void a_trigger_may_write_although_its_statement_reports_no_rows() {
        Predicate<String> mayCommit = tag -> commits(connected(), tag, 'I');
        assertThat(mayCommit)
                .accepts("INSERT 0 0", "UPDATE 0", "DELETE 0", "MERGE 0")
                .rejects("SELECT 0");
        assertThat(commits(connected(), "copy t from stdin", "COPY 0", 'I')).isTrue();
        assertThat(commits(connected(), "copy t to stdout", "COPY 0", 'I')).isFalse();
    }

    @Test
    void a_function_call_may_commit_a_change() {
        Predicate<String> mayCommit = sql -> commits(connected(), sql, "SELECT 1", 'I');
        assertThat(mayCommit)
                .accepts(
                        "select transfer(1, 2)",
                        "select pay(id) from orders",
                        "/* job */ select id, coalesce(\"Pay\"(id), 0) from orders",
                        "select count(*) from orders where shop.round(id)",
                        "select * from orders o, lateral pay(o.id)",
                        "values (pay(1))",
                        "-- job\nwith gone as (delete from orders returning id) select id from gone",
                        "select * into archive from orders",
                        "create table archive as select * from orders",
                        "execute payment",
                        "SELECT id, body FROM queue.pop ('jobs')",
                        "select * from pay($1) as result")
                .rejects("select count(*) from orders", "select id from orders where id in (1, 2)", "select (1)")
                .rejects(
                        "select 'pay(1)', now() -- pay(2)",
                        "with t (n) as (select 1) select n::bit(3) from t for update");
        assertThat(commits(connected(), "select transfer(1, 2)", "SELECT 1", 'T'))
                .isFalse();
    }

    @Test
    void a_request_may_commit_before_it_fails_or_begins_another_transaction() {
        String error = "ESERROR\0CP0001\0Mfailed\0\0";
        assertThat(commits("call pay(1)", "CCALL\0", "ZI")).isTrue();
        assertThat(commits("call pay(1)", error, "ZI")).isTrue();
        assertThat(commits("do $$ begin commit; raise 'failed'; end $$", error, "ZI"))
                .isTrue();
        assertThat(commits("select pay(1)", error, "ZI")).isFalse();
        assertThat(commits("commit; begin", "CCOMMIT\0", "CBEGIN\0", "ZT")).isTrue();
        assertThat(commits("commit prepared 'a'", "CCOMMIT PREPARED\0", "ZI")).isTrue();
    }

    private static boolean commits(String sql, String... responses) {
        return commits(connected(), sql, messages(responses));
    }

    private static boolean commits(SqlDecoder decoder, String tag, char status) {
        return commits(decoder, tag, tag, status);
    }

    private static boolean commits(SqlDecoder decoder, String sql, String tag, char status) {
        return commits(decoder, sql, messages("C" + tag + "\0", "Z" + status));
    }

    private static boolean commits(SqlDecoder decoder, String sql, byte[] response) {
        byte[] request = messages("Q" + sql + "\0");
        decoder.request(request, request.length);
        decoder.response(response, response.length);
        return decoder.mayHaveCommitted();
    }
}
