package dev.ariadne.scenarios.machines.store;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import java.util.Objects;

/** Converts operations and outcomes to the bytes in which they pass through a {@link ProgramThread}. */
public final class Marshalling {
    /** The Java clients choose their own IDs. */
    private static final RequestId NO_ID = new RequestId(0, 0);

    private Marshalling() {}

    public static byte[] encode(KvOperation operation) {
        // The codec has no form for an update outside a session.
        KvRequest.Body body = operation instanceof KvOperation.Update update
                ? new Command.InSession(1, 1, update)
                : (KvOperation.Read) operation;
        return KvCodec.encode(new KvRequest(NO_ID, body)).toByteArray();
    }

    public static byte[] encode(Outcome outcome) {
        KvReply reply = new KvReply.Unknown(NO_ID);
        if (outcome instanceof Outcome.Done done) {
            reply = new KvReply.Done(NO_ID, done.result());
        } else if (outcome instanceof Outcome.Refused refused) {
            reply = new KvReply.Refused(
                    NO_ID, Objects.requireNonNullElse(refused.last(), KvReply.Reason.STOPPED), null);
        }
        return KvCodec.encode(reply).toByteArray();
    }

    public static KvOperation operation(byte[] encoded) {
        try {
            KvRequest.Body body = KvCodec.decodeRequest(Bytes.wrap(encoded)).body();
            return body instanceof Command.InSession wrapped ? wrapped.update() : (KvOperation) body;
        } catch (CodecException e) {
            throw new AssertionError(e);
        }
    }

    public static Outcome outcome(byte[] encoded) {
        try {
            KvReply reply = KvCodec.decodeReply(Bytes.wrap(encoded));
            if (reply instanceof KvReply.Done done) {
                return new Outcome.Done(done.result());
            }
            return reply instanceof KvReply.Refused refused
                    ? new Outcome.Refused(refused.reason())
                    : new Outcome.Unknown();
        } catch (CodecException e) {
            throw new AssertionError(e);
        }
    }
}
