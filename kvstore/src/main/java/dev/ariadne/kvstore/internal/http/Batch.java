package dev.ariadne.kvstore.internal.http;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Leased;
import dev.ariadne.kvstore.command.KvOperation.Stale;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes several requests or replies in one HTTP body. The body starts with a four-byte count. Each item follows as a
 * four-byte length and its {@link KvCodec} encoding.
 */
public final class Batch {
    public static final int SIZE_MAX = 256;

    private Batch() {}

    /**
     * Returns whether a request may be batched. All replies of a batch are sent together, so watches and range reads
     * are excluded. Administrative requests are also excluded.
     */
    public static boolean takes(KvRequest.Body body) {
        return body instanceof Command
                || body instanceof Get
                || (body instanceof Stale stale && takes(stale.read()))
                || (body instanceof Leased leased && takes(leased.read()));
    }

    public static Bytes join(List<Bytes> forms) {
        ByteWriter out = new ByteWriter().int32(forms.size());
        forms.forEach(out::bytes);
        return Bytes.wrap(out.toByteArray());
    }

    public static List<Bytes> split(Bytes batch) throws CodecException {
        ByteReader in = new ByteReader(batch.toByteArray());
        int size = in.count("size", Integer.BYTES);
        if (size > SIZE_MAX) {
            throw new CodecException("the batch has " + size + " parts, but the limit is " + SIZE_MAX);
        }
        List<Bytes> forms = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            forms.add(in.bytes("part"));
        }
        in.end();
        return forms;
    }
}
