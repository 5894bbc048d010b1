package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.world.ProtocolDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** A decoder for a protocol that consists of messages. It ignores the rest of a connection after data that it cannot parse, such as TLS. */
public abstract class FrameDecoder implements ProtocolDecoder {
    private static final int TEXT_MAX = 1_000;

    private final FrameBuffer requests;
    private final FrameBuffer responses;
    private boolean isUnreadable;

    protected FrameDecoder(Supplier<FrameBuffer> buffers) {
        requests = buffers.get();
        responses = buffers.get();
    }

    /** Describes a message of the client, or returns an empty string. */
    protected abstract String describeRequest(ByteBuffer message);

    /** Describes a message of the server, or returns an empty string. */
    protected abstract String describeResponse(ByteBuffer message);

    protected final void ignoreRest() {
        isUnreadable = true;
    }

    @Override
    public final String request(byte[] data, int length) {
        return decode(requests, data, length, this::describeRequest);
    }

    @Override
    public final String response(byte[] data, int length) {
        return decode(responses, data, length, this::describeResponse);
    }

    private String decode(FrameBuffer buffer, byte[] data, int length, Function<ByteBuffer, String> describe) {
        if (isUnreadable) {
            return "";
        }
        buffer.add(data, length);
        List<String> parts = new ArrayList<>();
        try {
            for (ByteBuffer message; !isUnreadable && (message = buffer.next()) != null; ) {
                parts.add(describe.apply(message));
            }
        } catch (RuntimeException e) { // any data may arrive, and a decoder must never end the run
            isUnreadable = true;
        }
        parts.removeIf(String::isEmpty);
        return Texts.clip(String.join("; ", parts), TEXT_MAX);
    }
}
