package dev.ariadne.sim.mongodb;

import dev.ariadne.sim.linux.server.FrameDecoder;
import java.nio.ByteBuffer;
import java.util.Set;
import org.bson.BsonDocument;

/** Shows the data of a connection as commands and replies, in the trace and on the page. */
final class CommandDecoder extends FrameDecoder {
    /** Drivers and servers add these fields, and fields whose names start with a dollar sign, to most messages. */
    private static final Set<String> METADATA =
            Set.of("lsid", "operationTime", "opTime", "electionId", "topologyVersion");

    CommandDecoder() {
        super(Messages::buffer);
    }

    @Override
    protected String describeRequest(ByteBuffer message) {
        BsonDocument document = Messages.decode(message);
        document.keySet().removeIf(name -> name.startsWith("$") || METADATA.contains(name));
        return document.isEmpty() ? "(handshake)" : document.toJson();
    }

    @Override
    protected String describeResponse(ByteBuffer message) {
        return describeRequest(message);
    }
}
