package dev.ariadne.sim.mongodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.server.FrameBuffer;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** The encoding of MongoDB's wire protocol. */
final class Messages {
    private static final int HEADER_BYTES = 16;
    private static final int OP_MSG = 2013;
    private static final int CHECKSUM_PRESENT = 1;

    private Messages() {}

    static FrameBuffer buffer() {
        return new FrameBuffer(HEADER_BYTES, header -> header.getInt(0));
    }

    static byte[] encode(BsonDocument command) {
        ByteBuffer body = new RawBsonDocument(command, new BsonDocumentCodec())
                .getByteBuffer()
                .asNIO();
        int length = HEADER_BYTES + 5 + body.remaining();
        ByteBuffer message = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        return message.putInt(length)
                .putInt(1)
                .putInt(0)
                .putInt(OP_MSG)
                .putInt(0)
                .put((byte) 0)
                .put(body)
                .array();
    }

    /** Returns the document of a message, in which each document sequence is an array. The result is empty for the handshake's legacy format. */
    static BsonDocument decode(ByteBuffer message) {
        BsonDocument body = new BsonDocument();
        BsonDocument sequences = new BsonDocument();
        if (message.getInt(HEADER_BYTES - 4) != OP_MSG) {
            return body;
        }
        int end = message.limit() - ((message.getInt() & CHECKSUM_PRESENT) != 0 ? 4 : 0);
        while (message.position() < end) {
            if (message.get() == 0) {
                body = document(message);
            } else {
                int sectionEnd = message.position() + message.getInt();
                BsonArray documents = new BsonArray();
                sequences.put(name(message), documents);
                while (message.position() < sectionEnd) {
                    documents.add(document(message));
                }
            }
        }
        body.putAll(sequences);
        return body;
    }

    private static String name(ByteBuffer message) {
        ByteArrayOutputStream name = new ByteArrayOutputStream();
        for (byte next; (next = message.get()) != 0; ) {
            name.write(next);
        }
        return name.toString(UTF_8);
    }

    private static BsonDocument document(ByteBuffer message) {
        int start = message.position();
        int length = message.getInt(start);
        message.position(start + length);
        return new RawBsonDocument(message.array(), message.arrayOffset() + start, length)
                .decode(new BsonDocumentCodec());
    }
}
