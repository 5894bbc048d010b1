package dev.ariadne.sim.redis.common;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Matches the server's messages on one connection with the commands that they reply to. */
public final class Conversation {
    private static final Set<String> MESSAGES = Set.of("message", "pmessage", "smessage");
    private static final Pattern MONITORED_COMMAND = Pattern.compile("\\d+\\.\\d+ \\[");

    private final ArrayDeque<Command> unanswered = new ArrayDeque<>();
    private boolean isInTransaction;

    private final Subscriptions subscriptions = new Subscriptions();

    /** A command such as SUBSCRIBE gets a confirmation for each channel. The first counts as its reply, and this many are still to come. */
    private long furtherConfirmations;

    /** Whether the transaction changes subscriptions, so that the reply to EXEC contains confirmations. */
    private boolean hasQueuedChange;

    private boolean usesResp3;
    private boolean isMonitoring;
    private boolean repliesAreOff;
    private boolean skipsNextReply;

    public boolean isInTransaction() {
        return isInTransaction;
    }

    public void sent(Command command) {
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
            default -> {}
        }
        if (!isSilent && !repliesAreOff) {
            unanswered.add(command);
        }
    }

    /** Returns the command that a message replies to, or null for an unsolicited message from the server. */
    public @Nullable Command received(Reply reply) {
        Command oldest = unanswered.peek();
        boolean isPush = isPush(reply, oldest);
        if (isPush && Subscriptions.isChange(reply.firstText())) {
            return confirmed(reply, oldest);
        } else if (isPush || oldest == null) {
            return null;
        } else if (!reply.isError()) {
            succeeded(oldest, reply);
        }
        return unanswered.poll();
    }

    /** RESP3 marks a push. In RESP2, a push is an ordinary array, but a subscribed connection cannot run commands that return similar arrays. */
    private boolean isPush(Reply reply, @Nullable Command oldest) {
        if (reply.type() == '+') {
            return isMonitoring && MONITORED_COMMAND.matcher(reply.firstText()).lookingAt();
        } else if (reply.type() != '*' || usesResp3) {
            return reply.type() == '>';
        }
        boolean expectsPush = !subscriptions.isEmpty()
                || furtherConfirmations > 0
                || oldest == null
                || Subscriptions.isChange(oldest.name());
        return expectsPush && (MESSAGES.contains(reply.firstText()) || Subscriptions.isChange(reply.firstText()));
    }

    private @Nullable Command confirmed(Reply confirmation, @Nullable Command oldest) {
        Command answered = null;
        if (furtherConfirmations > 0) {
            furtherConfirmations--;
        } else if (oldest != null && confirmation.firstText().equalsIgnoreCase(oldest.name())) {
            furtherConfirmations = subscriptions.confirmationsOf(oldest) - 1;
            answered = unanswered.poll();
        }
        subscriptions.update(confirmation.toJava());
        return answered;
    }

    private void succeeded(Command command, Reply reply) {
        if (reply.type() == '+' && reply.firstText().equals("QUEUED")) {
            hasQueuedChange |= Subscriptions.isChange(command.name());
            return;
        }
        switch (command.name()) {
            case "HELLO" -> usesResp3 = reply.type() == '%';
            case "MONITOR" -> isMonitoring = true;
            case "MULTI" -> hasQueuedChange = false;
            case "EXEC" -> {
                if (hasQueuedChange && reply.toJava() instanceof List<?> results) {
                    results.forEach(subscriptions::update);
                }
            }
            case "RESET" -> {
                subscriptions.clear();
                usesResp3 = false;
                isMonitoring = false;
            }
            default -> {}
        }
    }
}
