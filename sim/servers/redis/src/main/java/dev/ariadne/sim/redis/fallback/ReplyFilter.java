package dev.ariadne.sim.redis.fallback;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.Reply;
import dev.ariadne.sim.redis.common.RespBuffer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Removes information about the real computer, such as memory use, from the replies to INFO, CLIENT INFO and CLIENT LIST. */
public final class ReplyFilter {
    /** Lists the fields of INFO to keep, because each version of the server adds others. */
    private static final Pattern KEPT =
            Pattern.compile("(redis|valkey)_version|server_name|(redis|server)_mode|arch_bits"
                    + "|tcp_port|run_id|process_id|server_time_usec|uptime_in_.*|hz|configured_hz|lru_clock"
                    + "|(connected|blocked|tracking|pubsub|watching)_clients|maxclients|maxmemory|maxmemory_human|maxmemory_policy"
                    + "|loading|async_loading|rdb_bgsave_in_progress|aof_rewrite_in_progress|rdb_changes_since_last_save"
                    + "|total_(connections_received|commands_processed|error_replies)|rejected_connections"
                    + "|(expired|evicted)_keys|keyspace_(hits|misses)|pubsub(shard)?_(channels|patterns)|number_of_.*"
                    + "|role|connected_slaves|master_replid2?|master_failover_state|cluster_enabled"
                    + "|cmdstat_.*|errorstat_.*|db\\d+");

    /** Matches the byte counts of a client. They are filtered too, because the output count includes the INFO fields that were removed. */
    private static final Pattern CLIENT_SIZES = Pattern.compile(" (tot-mem|tot-net-out|rbs|rbp|obl|oll|omem)=\\d+");

    private ReplyFilter() {}

    /** @param command null for an unsolicited message from the server */
    public static Reply apply(@Nullable Command command, Reply reply) {
        if (command == null || !RespBuffer.isBulk(reply.type()) || reply.isError()) {
            return reply;
        } else if (command.name().equals("INFO")) {
            return withText(reply, filterInfo(reply.firstText()));
        } else if (command.name().equals("CLIENT") && command.keyword(1).matches("INFO|LIST")) {
            return withText(reply, CLIENT_SIZES.matcher(reply.firstText()).replaceAll(" $1=0"));
        }
        return reply;
    }

    private static String filterInfo(String info) {
        StringBuilder text = new StringBuilder();
        for (String line : info.lines().toList()) {
            String name = line.substring(0, Math.max(0, line.indexOf(':')));
            // In RESP3, the first line begins with the format "txt:".
            if (name.isEmpty() || name.equals("txt") || KEPT.matcher(name).matches()) {
                text.append(line).append("\r\n");
            }
        }
        return text.toString();
    }

    private static Reply withText(Reply reply, String text) {
        return new Reply((String.valueOf(reply.type()) + text.length() + "\r\n" + text + "\r\n").getBytes(ISO_8859_1));
    }
}
