package dev.ariadne.sim.redis.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.redis.fallback.ReplyFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtocolTest {
    @Test
    void replies_of_every_type_are_described_however_the_stream_is_split() {
        byte[] stream = bytes(
                "+OK\r\n-ERR no\r\n:-7\r\n$4\r\na\r\nb\r\n$-1\r\n*-1\r\n*0\r\n*2\r\n*1\r\n:1\r\n$0\r\n\r\n_\r\n#t\r\n,1.5\r\n"
                        + "%1\r\n+k\r\n~1\r\n(12\r\n>2\r\n$7\r\nmessage\r\n$1\r\n\u00ff\r\n|1\r\n+ttl\r\n:3\r\n+value\r\n");
        for (int chunk = 1; chunk <= stream.length; chunk++) {
            RespBuffer buffer = new RespBuffer();
            List<String> replies = new ArrayList<>();
            for (int at = 0; at < stream.length; at += chunk) {
                byte[] part = Arrays.copyOfRange(stream, at, Math.min(stream.length, at + chunk));
                buffer.append(part, part.length);
                for (Reply reply = buffer.nextReply(); reply != null; reply = buffer.nextReply()) {
                    replies.add(reply.toString());
                }
            }
            assertThat(String.join(" ", replies))
                    .isEqualTo(
                            "OK (error) ERR no -7 \"a\\r\\nb\" (nil) (nil) [] [[1], \"\"] (nil) true 1.5 {k: [12]} [\"message\", \"\\xff\"] value");
        }
    }

    @Test
    void command_is_complete_only_with_its_last_byte() {
        byte[] request = Command.of("set", "a key", "").bytes();
        RespDecoder decoder = new RespDecoder();

        assertThat(decoder.request(request, request.length - 1)).isEmpty();
        assertThat(decoder.request(bytes("\nping\r\n"), 7)).isEqualTo("SET \"a key\" \"\"; PING");
    }

    @Test
    void long_commands_and_deep_replies_stay_short() {
        assertThat(Command.of("EVALSHA", "0123456789abcdef", "1", "x".repeat(1_000))
                        .toString())
                .isEqualTo("EVALSHA 01234567... 1 \"" + "x".repeat(60) + "...\"");
        assertThat(new Reply(bytes("*1\r\n".repeat(50_000) + ":1\r\n")).toString())
                .hasSizeLessThan(210);
    }

    @Test
    void random_bytes_never_throw_and_requests_lose_no_byte() {
        List<String> pieces = List.of(
                "*", "$", "%", "|", ":", "_", "-1", "0", "1", "2", "999999999", "x", "\r\n", "\r\n", "\r\n", "\n");
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(20), 0, pieces.size()).forEach(piece -> text.append(pieces.get(piece)));
            byte[] data = bytes(text.toString());
            assertThat(new RespDecoder().response(data, data.length)).doesNotContain("\n");

            RespBuffer buffer = new RespBuffer();
            buffer.append(data, data.length);
            StringBuilder forwarded = new StringBuilder();
            for (Command command = buffer.nextCommand(); command != null; command = buffer.nextCommand()) {
                assertThat(command.toString()).doesNotContain("\n");
                forwarded.append(new String(command.bytes(), ISO_8859_1));
            }
            assertThat(text.toString()).startsWith(forwarded.toString());
        }
    }

    @Test
    void published_messages_and_extra_confirmations_are_not_taken_for_replies() {
        Conversation conversation = new Conversation();
        Command subscribe = Command.of("SUBSCRIBE", "a", "b");
        Command ping = Command.of("PING");
        conversation.sent(subscribe);
        conversation.sent(ping);

        assertThat(conversation.received(array("subscribe", "a"))).isSameAs(subscribe);
        assertThat(conversation.received(array("subscribe", "b"))).isNull();
        assertThat(conversation.received(array("message", "a", "text"))).isNull();
        assertThat(conversation.received(array("pong", ""))).isSameAs(ping);
    }

    /** The replies are those of Redis 7.0, with a bar for each line end. The last column names the command of each message. */
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            SUBSCRIBE a; UNSUBSCRIBE; LRANGE l 0 0; PING ~ *3|$9|subscribe|$1|a|:1|*3|$11|unsubscribe|$1|a|:0|*1|$7|message|+PONG| ~ SUBSCRIBE UNSUBSCRIBE LRANGE PING
            SUBSCRIBE a; RESET; LRANGE l 0 0 ~ *3|$9|subscribe|$1|a|:1|+RESET|*1|$7|message| ~ SUBSCRIBE RESET LRANGE
            HELLO 3; SUBSCRIBE a; LRANGE l 0 0 ~ %1|$5|proto|:3|>3|$9|subscribe|$1|a|:1|>3|$7|message|$1|a|$1|x|*1|$7|message| ~ HELLO SUBSCRIBE push LRANGE
            SUBSCRIBE a b; SUBSCRIBE c ~ *3|$9|subscribe|$1|a|:1|*3|$9|subscribe|$1|b|:2|*3|$9|subscribe|$1|c|:3| ~ SUBSCRIBE push SUBSCRIBE
            SUBSCRIBE; LRANGE l 0 0 ~ -ERR wrong number of arguments|*1|$9|subscribe| ~ SUBSCRIBE LRANGE
            PSUBSCRIBE *; UNSUBSCRIBE; PING ~ *3|$10|psubscribe|$1|*|:1|*3|$11|unsubscribe|$-1|:1|*4|$8|pmessage|$1|*|$1|a|$1|x|*2|$4|pong|$0|| ~ PSUBSCRIBE UNSUBSCRIBE push PING
            MULTI; SUBSCRIBE a; EXEC; PING ~ +OK|+QUEUED|*1|*3|$9|subscribe|$1|a|:1|*3|$7|message|$1|a|$1|x|*2|$4|pong|$0|| ~ MULTI SUBSCRIBE EXEC push PING
            MONITOR; PING ~ +OK|+1.5 [0 lua] "time"|+PONG| ~ MONITOR push PING
            """)
    void each_reply_is_paired_with_its_command(String commands, String stream, String expected) {
        Conversation conversation = new Conversation();
        Stream.of(commands.split("; ")).forEach(line -> conversation.sent(Command.of(line.split(" ", -1))));
        RespBuffer buffer = new RespBuffer();
        byte[] data = bytes(stream.replace("|", "\r\n"));
        buffer.append(data, data.length);

        assertThat(Stream.generate(buffer::nextReply)
                        .takeWhile(Objects::nonNull)
                        .map(conversation::received)
                        .map(command -> command == null ? "push" : command.name()))
                .containsExactly(expected.split(" ", -1));
    }

    @Test
    void commands_whose_replies_are_turned_off_get_none() {
        Conversation conversation = new Conversation();
        Command on = Command.of("CLIENT", "REPLY", "ON");
        Command last = Command.of("GET", "last");
        List.of(Command.of("CLIENT", "REPLY", "OFF"), Command.of("PING"), on).forEach(conversation::sent);
        List.of(Command.of("CLIENT", "REPLY", "SKIP"), Command.of("PING"), last).forEach(conversation::sent);

        assertThat(conversation.received(new Reply(bytes("+OK\r\n")))).isSameAs(on);
        assertThat(conversation.received(new Reply(bytes("$-1\r\n")))).isSameAs(last);
    }

    @Test
    void info_keeps_only_the_fields_that_follow_the_seed() {
        String text =
                "txt:# Server\r\nredis_version:7.0.15\r\nos:Linux\r\ntcp_port:6379\r\n\r\nnew_field:1\r\ndb0:keys=1\r\n";
        Reply filtered =
                ReplyFilter.apply(Command.of("info"), new Reply(bytes("=" + text.length() + "\r\n" + text + "\r\n")));

        assertThat(filtered.firstText())
                .isEqualTo("txt:# Server\r\nredis_version:7.0.15\r\ntcp_port:6379\r\n\r\ndb0:keys=1\r\n");
    }

    @Test
    void client_list_hides_byte_counts_that_do_not_repeat() {
        Reply list = new Reply(bytes("$35\r\nid=4 tot-net-out=11014 tot-cmds=12\n\r\n"));

        assertThat(ReplyFilter.apply(Command.of("client", "list"), list).firstText())
                .isEqualTo("id=4 tot-net-out=0 tot-cmds=12\n");
    }

    private static Reply array(String... words) {
        return new Reply(Command.of(words).bytes());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
