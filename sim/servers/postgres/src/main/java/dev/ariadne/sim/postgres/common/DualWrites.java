package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.CauseFinder;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds dual-write failures, in which a crash happens after a commit but before the message that normally follows it is sent to another server.
 *
 * <p>The analysis does not know the other server's protocol. It learns from the run which kinds of transactions are followed by a request, and
 * how large that request is. Smaller requests, such as handshakes, do not count as the message.
 */
final class DualWrites implements CauseFinder {
    // The program may send the message after its restart, so a missing message is not evidence by itself.

    private static final long FOLLOWS_WITHIN_NANOS = 20_000_000;
    private static final int EXAMPLES_MIN = 3;
    private static final double FOLLOWED_SHARE_MIN = 0.6;
    private static final double SIZE_SHARE_MIN = 0.9;

    /** A request that has followed a commit. */
    private record FollowUp(Activity request, long delayNanos) {}

    /**
     * The requests to one server that were sent after transactions of one kind.
     *
     * @param typical the follow-up of median size
     */
    private record Habit(FollowUp typical, int followed, int commits) {}

    /** A commit whose message never arrived. */
    private record Loss(Transaction transaction, Event crash, Habit habit) {}

    private final History history;
    private final int server;

    DualWrites(History history, int server) {
        this.history = history;
        this.server = server;
    }

    @Override
    public List<Cause> find(Chronicle chronicle) {
        List<Event> crashes = chronicle.events().stream()
                .filter(event -> event.is(EventKind.CRASH))
                .toList();
        if (crashes.isEmpty()) {
            return List.of();
        }
        Map<List<String>, List<Transaction>> byShape = new LinkedHashMap<>();
        for (Transaction transaction : history.committed(chronicle)) {
            if (!transaction.writes().isEmpty() && transaction.last().send() != null) {
                byShape.computeIfAbsent(LostCommits.shape(transaction), any -> new ArrayList<>())
                        .add(transaction);
            }
        }
        List<Activity> requests = chronicle.activities().stream()
                .filter(activity -> activity.kind() == Activity.Kind.REQUEST && activity.peer() != server)
                .toList();
        List<Loss> losses = new ArrayList<>();
        for (List<Transaction> similar : byShape.values()) {
            for (Habit habit : habits(similar, requests)) {
                similar.forEach(transaction ->
                        loss(transaction, habit, crashes, requests, chronicle).ifPresent(losses::add));
            }
        }
        // The program may run several transactions for one request before it sends the message. The message then
        // belongs to the last transaction.
        DisputedValues disputed = DisputedValues.of(chronicle);
        return losses.stream()
                .min(Comparator.comparing((Loss loss) -> !loss.transaction.writesAnyOf(disputed))
                        .thenComparingLong(loss -> loss.habit.typical.delayNanos))
                .map(loss -> explain(loss, loss.transaction.writesAnyOf(disputed)))
                .stream()
                .toList();
    }

    private static List<Habit> habits(List<Transaction> similar, List<Activity> requests) {
        Map<String, List<FollowUp>> byTarget = new LinkedHashMap<>();
        for (Transaction transaction : similar) {
            long committedAt = committedAt(transaction);
            Map<String, FollowUp> first = new LinkedHashMap<>();
            after(transaction, requests, committedAt + FOLLOWS_WITHIN_NANOS)
                    .forEach(request ->
                            first.putIfAbsent(request.target(), new FollowUp(request, request.time() - committedAt)));
            first.forEach((target, followUp) ->
                    byTarget.computeIfAbsent(target, any -> new ArrayList<>()).add(followUp));
        }
        List<Habit> habits = new ArrayList<>();
        for (List<FollowUp> followUps : byTarget.values()) {
            if (followUps.size() >= Math.max(EXAMPLES_MIN, FOLLOWED_SHARE_MIN * similar.size())) {
                followUps.sort(Comparator.comparingLong((FollowUp followUp) -> followUp.request.bytes())
                        .thenComparingLong(FollowUp::delayNanos));
                habits.add(new Habit(followUps.get(followUps.size() / 2), followUps.size(), similar.size()));
            }
        }
        return habits;
    }

    private static Optional<Loss> loss(
            Transaction transaction, Habit habit, List<Event> crashes, List<Activity> requests, Chronicle chronicle) {
        Activity commit = commit(transaction);
        Activity typical = habit.typical.request;
        return crashes.stream()
                .filter(crash -> crash.subject() == commit.machine() && crash.time() >= commit.time())
                .findFirst()
                .filter(crash -> after(transaction, requests, crash.time())
                        .filter(request -> request.target().equals(typical.target()))
                        .filter(request -> request.bytes() >= SIZE_SHARE_MIN * typical.bytes())
                        .noneMatch(request -> hasArrived(request, chronicle)))
                .map(crash -> new Loss(transaction, crash, habit));
    }

    /** Returns the requests that the transaction's machine sent between the commit and the given time. */
    private static Stream<Activity> after(Transaction transaction, List<Activity> requests, long until) {
        int machine = commit(transaction).machine();
        long committedAt = committedAt(transaction);
        return requests.stream()
                .filter(request -> request.machine() == machine)
                .filter(request -> request.time() >= committedAt && request.time() <= until);
    }

    private static boolean hasArrived(Activity request, Chronicle chronicle) {
        return chronicle.activities().stream()
                .anyMatch(other -> other.kind() == Activity.Kind.RECEIVE
                        && other.machine() == request.peer()
                        && other.id() == request.id()
                        && other.position() + other.bytes() >= request.position() + request.bytes());
    }

    private static Activity commit(Transaction transaction) {
        return Objects.requireNonNull(transaction.last().send());
    }

    private static long committedAt(Transaction transaction) {
        return transaction.last().statement().completedAt;
    }

    private static Cause explain(Loss loss, boolean isDisputed) {
        Transaction lost = loss.transaction;
        FollowUp typical = loss.habit.typical;
        String target = typical.request.target();
        String summary = String.format(
                Locale.ROOT,
                "Dual write: %s committed at %.3f s, and crashed at %.3f s before its message reached %s.",
                lost.machine(),
                committedAt(lost) / 1e9,
                loss.crash.time() / 1e9,
                target);
        List<String> details = new ArrayList<>();
        List<Transaction.Step> steps = lost.keySteps(step -> step.statement().hasWritten());
        steps.stream()
                .filter(step -> step.statement().hasWritten())
                .forEach(step -> details.add("The transaction ran " + step.statement() + step.at()));
        details.add(String.format(
                Locale.ROOT,
                "%d of %d such commits were followed by a request to %s, typically %.1f ms later.",
                loss.habit.followed,
                loss.habit.commits,
                target,
                typical.delayNanos / 1e6));
        details.add("To prevent this, store the message in the same transaction (an outbox), and send it from there.");
        Activity commit = commit(lost);
        return new Cause(
                Cause.Kind.DUAL_WRITE,
                commit.machine(),
                committedAt(lost),
                summary,
                details,
                Transaction.sends(steps, List.of()),
                isDisputed);
    }
}
