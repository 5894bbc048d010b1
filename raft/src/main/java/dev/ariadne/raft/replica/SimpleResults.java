package dev.ariadne.raft.replica;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.log.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The default codec for results. It writes one letter for the type, followed by the value. */
final class SimpleResults<R extends @Nullable Object> implements ResultCodec<R> {
    @Override
    public @Nullable Bytes encode(R result) {
        ByteWriter out = new ByteWriter(16);
        if (result == null) {
            out.int8('N');
        } else if (result instanceof Boolean value) {
            out.int8(value ? 'T' : 'F');
        } else if (result instanceof Integer value) {
            out.int8('I').int32(value);
        } else if (result instanceof Long value) {
            out.int8('L').int64(value);
        } else if (result instanceof String value) {
            out.int8('S').raw(Bytes.utf8(value));
        } else if (result instanceof Bytes value) {
            out.int8('B').raw(value);
        } else {
            return null;
        }
        return Bytes.wrap(out.toByteArray());
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the value has the type that was encoded, which was an R
    public R decode(Bytes bytes) {
        return (R) value(bytes.buffer());
    }

    private static @Nullable Object value(ByteBuffer in) {
        byte type = in.get();
        return switch (type) {
            case 'N' -> null;
            case 'T', 'F' -> type == 'T';
            case 'I' -> in.getInt();
            case 'L' -> in.getLong();
            case 'S' -> Bytes.copyOf(in).toUtf8();
            case 'B' -> Bytes.copyOf(in);
            default -> throw new IllegalArgumentException("the result has the unknown type " + type);
        };
    }
}
