package dev.ariadne.raft.membership;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A membership change, as stored in a log entry. The two variants are those of etcd. {@link V2} can express everything
 * that {@link V1} can; {@code V1} exists for compatibility with etcd's older form.
 */
public sealed interface ConfChange {
    /** The individual changes, in the order in which they are applied. */
    List<Single> changes();

    /** A read-only view of application data, such as the address of a new member. */
    ByteBuffer context();

    /** Determines whether the change uses a joint configuration, and how that configuration is left. */
    Transition transition();

    /** Whether this change leaves the joint configuration. */
    default boolean leavesJoint() {
        return transition() == Transition.AUTO && changes().isEmpty();
    }

    /** Whether this change enters a joint configuration. */
    default boolean entersJoint() {
        return transition() != Transition.AUTO || changes().size() > 1;
    }

    /** Whether this change enters a joint configuration that the leader leaves automatically. */
    default boolean autoLeaves() {
        return entersJoint() && transition() != Transition.JOINT_EXPLICIT;
    }

    /**
     * A single change that is applied without a joint configuration.
     *
     * @param id chosen by the proposer to recognize its change; not interpreted by this library
     */
    record V1(long id, Single change, ByteBuffer context) implements ConfChange {
        public V1 {
            context = copy(context);
        }

        @Override
        public List<Single> changes() {
            return List.of(change);
        }

        @Override
        public Transition transition() {
            return Transition.AUTO;
        }

        @Override
        public ByteBuffer context() {
            return context.duplicate();
        }

        @Override
        public String toString() {
            return change.toString();
        }
    }

    /**
     * Any number of changes that are applied together. An empty list with {@link Transition#AUTO} leaves the joint
     * configuration.
     */
    record V2(Transition transition, List<Single> changes, ByteBuffer context) implements ConfChange {
        /** The change that leaves a joint configuration. */
        public static final V2 LEAVE_JOINT = new V2(Transition.AUTO, List.of(), ByteBuffer.allocate(0));

        public V2 {
            changes = List.copyOf(changes);
            context = copy(context);
        }

        @Override
        public ByteBuffer context() {
            return context.duplicate();
        }

        @Override
        public String toString() {
            return (transition + " " + Single.toString(changes)).strip();
        }
    }

    /** The ways in which a {@link V2} can be applied. */
    enum Transition {
        /**
         * Applies the change without a joint configuration if it contains at most one operation. Otherwise behaves like
         * {@link #JOINT_IMPLICIT}.
         */
        AUTO,
        /** Enters a joint configuration, which the leader leaves as soon as it can. */
        JOINT_IMPLICIT,
        /** Enters a joint configuration, which lasts until {@link V2#LEAVE_JOINT} is proposed. */
        JOINT_EXPLICIT
    }

    /** The operation on a node. The text form uses the first letter of {@code voter, learner, remove, update}. */
    enum Kind {
        ADD_VOTER('v'),
        ADD_LEARNER('l'),
        REMOVE('r'),
        /** Passes information about a member to the application, and does not change the membership. */
        UPDATE('u');

        private final char letter;

        Kind(char letter) {
            this.letter = letter;
        }
    }

    /**
     * An operation on one node. Its text form is, for example, {@code v1}.
     *
     * @param node null if the change was cancelled after it was proposed. Such a change is written with ID 0. It counts
     *     as a change but has no effect.
     */
    record Single(Kind kind, @Nullable NodeId node) {
        /**
         * Parses changes separated by whitespace, as in {@code v1 l2 r3 u4}.
         *
         * @throws IllegalArgumentException if a word is not a valid change; the message names the word
         */
        public static List<Single> parseAll(String text) {
            return Arrays.stream(text.split("\\s+"))
                    .filter(word -> !word.isEmpty())
                    .map(Single::parse)
                    .toList();
        }

        private static Single parse(String word) {
            for (Kind kind : Kind.values()) {
                if (word.charAt(0) == kind.letter && word.matches(".[0-9]{1,19}")) {
                    long id = Long.parseUnsignedLong(word.substring(1));
                    if (id >= 0) {
                        return new Single(kind, id == 0 ? null : NodeId.of(id));
                    }
                }
            }
            throw new IllegalArgumentException("\"" + word + "\" is not a change such as v1, l2, r3 or u4");
        }

        /** The inverse of {@link #parseAll}. */
        public static String toString(List<Single> changes) {
            return changes.stream().map(Single::toString).collect(Collectors.joining(" "));
        }

        @Override
        public String toString() {
            return kind.letter + (node == null ? "0" : node.toString());
        }
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        return ByteBuffer.wrap(copy).asReadOnlyBuffer();
    }
}
