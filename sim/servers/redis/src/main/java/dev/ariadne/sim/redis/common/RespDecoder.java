package dev.ariadne.sim.redis.common;

import dev.ariadne.sim.world.ProtocolDecoder;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shows the traffic of a Redis connection as commands and replies, in the trace and on the page. */
public final class RespDecoder implements ProtocolDecoder {
    private static final int MESSAGES_SHOWN = 6;

    private final RespBuffer requests = new RespBuffer();
    private final RespBuffer replies = new RespBuffer();

    @Override
    public String request(byte[] data, int length) {
        requests.append(data, length);
        return describe(requests::nextCommand);
    }

    @Override
    public String response(byte[] data, int length) {
        replies.append(data, length);
        return describe(replies::nextReply);
    }

    private static String describe(Supplier<@Nullable Object> messages) {
        StringJoiner text = new StringJoiner("; ");
        int count = 0;
        for (Object message = messages.get(); message != null; message = messages.get()) {
            if (++count <= MESSAGES_SHOWN) {
                text.add(message.toString());
            }
        }
        return text + (count > MESSAGES_SHOWN ? "; and " + (count - MESSAGES_SHOWN) + " more" : "");
    }
}
