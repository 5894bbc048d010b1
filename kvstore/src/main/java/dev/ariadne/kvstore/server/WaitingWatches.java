package dev.ariadne.kvstore.server;

import com.google.common.collect.Multimap;
import com.google.common.collect.TreeMultimap;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tracks the watches that are waiting for a change. A watch is checked once after its arrival, and then only if one of
 * its keys changes, so idle watches do not slow the writes. Simultaneous replies are in the order of arrival.
 */
final class WaitingWatches {
    private static final class Waiting {
        final long number;
        final RequestId id;
        final Watch watch;
        final long deadline;
        final Consumer<KvReply> reply;

        Waiting(long number, RequestId id, Watch watch, long deadline, Consumer<KvReply> reply) {
            this.number = number;
            this.id = id;
            this.watch = watch;
            this.deadline = deadline;
            this.reply = reply;
        }
    }

    private static final Comparator<Waiting> BY_ARRIVAL = Comparator.comparingLong(waiting -> waiting.number);

    private final ReplyQueue answers;
    private final TreeSet<Waiting> byDeadline = new TreeSet<>(
            Comparator.<Waiting>comparingLong(waiting -> waiting.deadline).thenComparing(BY_ARRIVAL));
    private final PrefixIndex<Waiting> byPrefix = new PrefixIndex<>();

    /** Callers choose the IDs, so several watches can have the same ID. */
    private final Multimap<RequestId, Waiting> byId = TreeMultimap.create(
            Comparator.comparingLong(RequestId::client).thenComparingLong(RequestId::attempt), BY_ARRIVAL);

    /** The watches that have arrived since the last check. */
    private final Set<Waiting> unchecked = new LinkedHashSet<>();

    private long arrivals;

    /** The applied index at the last check. Invariant: no change up to this index matches a checked watch. */
    private long seen;

    WaitingWatches(ReplyQueue answers) {
        this.answers = answers;
    }

    int size() {
        return byDeadline.size();
    }

    /** Registers a watch that has found no changes so far. */
    void add(RequestId id, Watch watch, long deadline, Consumer<KvReply> reply) {
        Waiting waiting = new Waiting(arrivals++, id, watch, deadline, reply);
        byDeadline.add(waiting);
        byPrefix.add(watch.prefix(), waiting);
        byId.put(id, waiting);
        unchecked.add(waiting);
    }

    /** Replies to the watches that match a change since the last check. */
    void look(long applied, Function<Watch, Result> store) {
        if (applied == seen) {
            return;
        }
        if (!byDeadline.isEmpty()) {
            for (Waiting waiting : affected(applied, store)) {
                Result result = store.apply(rest(waiting));
                if (!(result instanceof Result.Changes found && found.changes().isEmpty())) {
                    end(waiting, new KvReply.Done(waiting.id, result));
                }
            }
            unchecked.clear();
        }
        seen = applied;
    }

    /** Returns the watches that the changes since the last check may end. If those changes were discarded, that is every watch. */
    private Set<Waiting> affected(long applied, Function<Watch, Result> store) {
        Set<Waiting> affected = inOrderOfArrival(unchecked);
        for (long after = seen; after < applied; ) {
            if (!(store.apply(new Watch(Bytes.EMPTY, after, KvOperation.PAGE_MAX, 0)) instanceof Result.Changes page)) {
                return inOrderOfArrival(byDeadline);
            }
            page.changes().forEach(change -> byPrefix.forEachMatch(change.key(), affected::add));
            after = page.changes().isEmpty() ? applied : page.revision();
        }
        return affected;
    }

    /** Returns the part of a watch that no check has covered yet. */
    private Watch rest(Waiting waiting) {
        return unchecked.contains(waiting) || waiting.watch.after() >= seen ? waiting.watch : waiting.watch.from(seen);
    }

    /** Replies with an empty list of changes to the watches that have timed out. */
    void expire(long now) {
        if (!byDeadline.isEmpty() && byDeadline.first().deadline <= now) {
            endWithoutChanges(byDeadline.stream()
                    .takeWhile(waiting -> waiting.deadline <= now)
                    .toList());
        }
    }

    /** Ends the watch of a client that has disconnected. */
    void leave(RequestId id) {
        endWithoutChanges(byId.get(id));
    }

    private void endWithoutChanges(Collection<Waiting> watches) {
        for (Waiting waiting : inOrderOfArrival(watches)) {
            end(
                    waiting,
                    new KvReply.Done(
                            waiting.id,
                            new Result.Changes(List.of(), rest(waiting).after())));
        }
    }

    void refuseAll() {
        for (Waiting waiting : inOrderOfArrival(byDeadline)) {
            end(waiting, new KvReply.Refused(waiting.id, KvReply.Reason.STOPPED, null));
        }
    }

    private void end(Waiting waiting, KvReply reply) {
        byDeadline.remove(waiting);
        byPrefix.remove(waiting.watch.prefix(), waiting);
        byId.remove(waiting.id, waiting);
        unchecked.remove(waiting);
        answers.add(waiting.reply, reply);
    }

    private static Set<Waiting> inOrderOfArrival(Collection<Waiting> watches) {
        Set<Waiting> sorted = new TreeSet<>(BY_ARRIVAL);
        sorted.addAll(watches);
        return sorted;
    }
}
