package dev.ariadne.kvstore.command;

import com.google.common.base.Enums;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.MemberChange.Objection;
import dev.ariadne.raft.node.MemberChange.Problem;
import java.util.OptionalLong;

/** Encodes and decodes the requests to change one member, and the objections to them. */
final class MemberChangeCodec {
    private MemberChangeCodec() {}

    static void write(ByteWriter out, MemberChange change) {
        RecordCodec.write(out, change.member());
        if (change instanceof MemberChange.Add add) {
            write(out.int8(0), add.contact());
        } else if (change instanceof MemberChange.Move move) {
            Contact expected = move.expected();
            out.int8(expected == null ? 1 : 4).bytes(Bytes.utf8(move.address()));
            if (expected != null) {
                write(out, expected);
            }
        } else if (change instanceof MemberChange.Remove remove) {
            out.int8(remove.incarnation().isEmpty() ? 2 : 3);
            remove.incarnation().ifPresent(out::int64);
        } else {
            throw new AssertionError(change);
        }
    }

    static MemberChange readChange(ByteReader in) throws CodecException {
        NodeId member = RecordCodec.readNodeId(in);
        int tag = in.uint8("tag");
        return switch (tag) {
            case 0 -> new MemberChange.Add(member, readContact(in));
            case 1 -> new MemberChange.Move(member, readText(in, "address"));
            case 2 -> new MemberChange.Remove(member, OptionalLong.empty());
            case 3 -> new MemberChange.Remove(member, OptionalLong.of(in.natural("incarnation")));
            case 4 -> new MemberChange.Move(member, readText(in, "address"), readContact(in));
            default -> throw new CodecException("no change of a member has tag " + tag);
        };
    }

    private static void write(ByteWriter out, Contact contact) {
        out.bytes(Bytes.utf8(contact.address())).int64(contact.incarnation()).int8(contact.toVote() ? 1 : 0);
    }

    private static Contact readContact(ByteReader in) throws CodecException {
        return new Contact(readText(in, "address"), in.natural("incarnation"), in.bool("vote"));
    }

    static void write(ByteWriter out, Objection objection) {
        out.bytes(Bytes.utf8(objection.problem().name())).bytes(Bytes.utf8(objection.message()));
    }

    static Objection readObjection(ByteReader in) throws CodecException {
        Problem problem =
                Enums.getIfPresent(Problem.class, readText(in, "problem")).orNull();
        if (problem == null) {
            throw new CodecException("the objection names an unknown problem");
        }
        return new Objection(problem, readText(in, "message"));
    }

    private static String readText(ByteReader in, String what) throws CodecException {
        Bytes bytes = in.bytes(what);
        if (!Bytes.utf8(bytes.toUtf8()).equals(bytes)) {
            throw new CodecException("the " + what + " is not valid UTF-8");
        }
        return bytes.toUtf8();
    }
}
