package dev.ariadne.sim.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;

/** Removes from the reply to INFO the fields that describe the real computer, such as memory use. Clients call INFO when they connect. */
final class InfoFilter {
    /** Lists the fields to keep, because each version of the server adds others. */
    private static final Pattern KEPT = Pattern.compile("(redis|valkey)_version|server_name|(redis|server)_mode|arch_bits"
            + "|run_id|process_id|server_time_usec|uptime_in_.*|hz|configured_hz|lru_clock"
            + "|(connected|blocked|tracking|pubsub|watching)_clients|maxclients|maxmemory|maxmemory_human|maxmemory_policy"
            + "|loading|async_loading|rdb_bgsave_in_progress|aof_rewrite_in_progress|rdb_changes_since_last_save"
            + "|total_(connections_received|commands_processed|error_replies)|rejected_connections"
            + "|(expired|evicted)_keys|keyspace_(hits|misses)|pubsub(shard)?_(channels|patterns)|number_of_.*"
            + "|role|connected_slaves|master_replid2?|master_failover_state|cluster_enabled"
            + "|cmdstat_.*|errorstat_.*|db\\d+");

    private InfoFilter() {}

    static Reply apply(Reply reply) {
        if (!RespBuffer.isBulk(reply.type()) || reply.isError()) {
            return reply;
        }
        StringBuilder text = new StringBuilder();
        for (String line : reply.firstText().lines().toList()) {
            String name = line.substring(0, Math.max(0, line.indexOf(':')));
            // In RESP3, the first line begins with the format "txt:".
            if (name.isEmpty() || name.equals("txt") || KEPT.matcher(name).matches()) {
                text.append(line).append("\r\n");
            } else if (name.equals("tcp_port")) {
                text.append("tcp_port:").append(Redis.PORT).append("\r\n");
            }
        }
        return new Reply((String.valueOf(reply.type()) + text.length() + "\r\n" + text + "\r\n").getBytes(ISO_8859_1));
    }
}
