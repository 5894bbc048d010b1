package dev.ariadne.sim.redis;

import java.util.ArrayDeque;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Matches the server's messages on one connection with the commands that they reply to. */
final class Conversation {
    private static final Set<String> MESSAGES = Set.of("message", "pmessage", "smessage");

    private final ArrayDeque<Command> unanswered = new ArrayDeque<>();
    private boolean isInTransaction;

    /** Whether an array can be a published message, as it can in RESP2 after SUBSCRIBE. */
    private boolean hasSubscribed;

    private boolean repliesAreOff;
    private boolean skipsNextReply;

    boolean isInTransaction() {
        return isInTransaction;
    }

    void sent(Command command) {
        boolean isSilent = skipsNextReply || command.words().isEmpty();
        skipsNextReply = false;
        switch (command.name()) {
            case "MULTI" -> isInTransaction = true;
            case "EXEC", "DISCARD" -> isInTransaction = false;
            case "RESET" -> {
                isInTransaction = false;
                repliesAreOff = false;
            }
            case "CLIENT" -> {
                if (command.keyword(1).equals("REPLY")) {
                    skipsNextReply = command.keyword(2).equals("SKIP") && !repliesAreOff;
                    repliesAreOff = command.keyword(2).equals("OFF")
                            || (repliesAreOff && !command.keyword(2).equals("ON"));
                    isSilent = skipsNextReply;
                }
            }
            default -> hasSubscribed |= command.name().endsWith("SUBSCRIBE");
        }
        if (!isSilent && !repliesAreOff) {
            unanswered.add(command);
        }
    }

    /** Returns the command that a message replies to, or null for an unsolicited message from the server. */
    @Nullable
    Command received(Reply reply) {
        Command oldest = unanswered.peek();
        if (oldest != null && (reply.type() == '>' || (reply.type() == '*' && hasSubscribed))) {
            // A command such as SUBSCRIBE has one confirmation for each channel. The first counts as its reply.
            String kind = reply.firstText();
            boolean isPush = reply.type() == '>' || MESSAGES.contains(kind) || kind.endsWith("subscribe");
            if (isPush && !kind.equalsIgnoreCase(oldest.name())) {
                return null;
            }
        }
        return unanswered.poll();
    }
}
