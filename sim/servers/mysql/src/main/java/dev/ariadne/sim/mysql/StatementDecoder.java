package dev.ariadne.sim.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.server.FrameDecoder;
import dev.ariadne.sim.world.World;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows the data of a connection as statements and results, in the trace and on the page. */
final class StatementDecoder extends FrameDecoder {
    private final Map<Integer, String> prepared = new HashMap<>();
    private int clientFlags;
    private @Nullable String preparing;
    private @Nullable Response response;

    private final CommitDetector commits;
    private final World world;
    private @Nullable SessionLog log;

    StatementDecoder(Triggers triggers, World world) {
        super(Packets::buffer);
        commits = new CommitDetector(triggers);
        this.world = world;
    }

    @Override
    public void accepted(long connection) {
        log = new SessionLog(connection, world::now);
        world.trace().attach(log);
    }

    @Override
    protected String describeRequest(ByteBuffer packet) {
        if (clientFlags == 0) {
            clientFlags = packet.getInt();
            if ((clientFlags & Packets.CLIENT_SSL) != 0) {
                commits.assumeWrite();
                ignoreRest();
            }
            return "(log in)";
        } else if (Packets.sequence(packet) != 0) {
            return "";
        }
        response = null;
        commits.request("");
        switch (packet.get()) {
            case Packets.COM_QUERY -> {
                response = new Response(clientFlags, false);
                if ((clientFlags & Packets.CLIENT_QUERY_ATTRIBUTES) != 0 && packet.getChar() != 0x100) {
                    commits.assumeWrite();
                    return "(statement with attributes)";
                }
                return executing(Packets.text(packet, packet.remaining()), packet);
            }
            case Packets.COM_STMT_PREPARE -> {
                preparing = Packets.text(packet, packet.remaining());
                return "(prepare) " + preparing;
            }
            case Packets.COM_STMT_EXECUTE -> {
                response = new Response(clientFlags, true);
                return executing(prepared.getOrDefault(packet.getInt(), "(unknown prepared statement)"), packet);
            }
            default -> {
                return "";
            }
        }
    }

    private String executing(String sql, ByteBuffer parameters) {
        if (log != null) {
            byte[] bytes = new byte[parameters.remaining()];
            parameters.get(bytes);
            log.request(sql, new String(bytes, UTF_8) + " " + HexFormat.of().formatHex(bytes));
        }
        commits.request(sql);
        return sql;
    }

    @Override
    protected String describeResponse(ByteBuffer packet) {
        Response current = response;
        String statement = preparing;
        preparing = null;
        if (current != null) {
            if (!current.add(packet)) {
                return "";
            }
            response = current.hasMore ? current.next() : null;
            commits.response(current);
            if (log != null) {
                log.response(current);
            }
            return current.describe();
        } else if (packet.hasRemaining() && Packets.peek(packet) == Packets.ERROR) {
            return Packets.error(packet);
        } else if (statement != null) {
            prepared.put(packet.getInt(packet.position() + 1), statement);
        }
        return "";
    }

    @Override
    public boolean mayHaveCommitted() {
        return commits.mayHaveCommitted();
    }
}
