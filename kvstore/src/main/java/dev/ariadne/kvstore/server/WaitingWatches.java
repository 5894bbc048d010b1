package dev.ariadne.kvstore.server;

import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Tracks the watches that are waiting for a change. Each check of a watch resumes where the previous check ended. */
final class WaitingWatches {
    private static final class Waiting {
        final RequestId id;
        final long deadline;
        final Consumer<KvReply> reply;

        /**
         * The part of the watch that remains to be served. Invariant: every matching change up to {@code watch.after()}
         * has been delivered.
         */
        Watch watch;

        Waiting(RequestId id, Watch watch, long deadline, Consumer<KvReply> reply) {
            this.id = id;
            this.watch = watch;
            this.deadline = deadline;
            this.reply = reply;
        }
    }

    private final ReplyQueue answers;
    private final List<Waiting> all = new ArrayList<>();

    /** The applied index at the last check. */
    private long seen;

    WaitingWatches(ReplyQueue answers) {
        this.answers = answers;
    }

    int size() {
        return all.size();
    }

    /** Registers a watch that has found no changes so far. */
    void add(RequestId id, Watch watch, long deadline, Consumer<KvReply> reply) {
        all.add(new Waiting(id, watch, deadline, reply));
    }

    /** Replies to the watches that match a change since the last check. */
    void look(long applied, Function<Watch, Result> store) {
        if (applied == seen) {
            return;
        }
        seen = applied;
        all.removeIf(waiting -> isAnswered(waiting, store.apply(waiting.watch)));
    }

    private boolean isAnswered(Waiting waiting, Result result) {
        if (result instanceof Result.Changes changes && changes.changes().isEmpty()) {
            waiting.watch = waiting.watch.from(changes.revision());
            return false;
        }
        answers.add(waiting.reply, new KvReply.Done(waiting.id, result));
        return true;
    }

    /** Replies with an empty list of changes to the watches that have timed out. */
    void expire(long now) {
        end(waiting -> waiting.deadline <= now);
    }

    /** Ends the watch of a client that has disconnected. */
    void leave(RequestId id) {
        end(waiting -> waiting.id.equals(id));
    }

    private void end(Predicate<Waiting> isOver) {
        all.removeIf(waiting -> {
            if (!isOver.test(waiting)) {
                return false;
            }
            Result nothing = new Result.Changes(List.of(), waiting.watch.after());
            answers.add(waiting.reply, new KvReply.Done(waiting.id, nothing));
            return true;
        });
    }

    void refuseAll() {
        all.forEach(
                waiting -> answers.add(waiting.reply, new KvReply.Refused(waiting.id, KvReply.Reason.STOPPED, null)));
        all.clear();
    }
}
