package dev.ariadne.scenarios.oracle;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation.Leased;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.KvOperation.Stale;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks the state machines, and the responses to clients, against {@link ModelMachine}.
 *
 * <ul>
 *   <li>StateMachineSafety: a state machine applies only committed entries, and its state equals the model's at the
 *       same index. Each client request takes effect at most once.
 *   <li>Answered: a successful response to a command corresponds to a committed entry. Every result, including that of
 *       a read, equals the model's.
 *   <li>Acknowledged: at the end of a run, each acknowledged write has taken effect exactly once, no rejected write has
 *       taken effect, and each indeterminate write has taken effect at most once. Every value that was read had been
 *       written.
 * </ul>
 */
final class MachineOracle {
    private final GlobalView view;
    private final ModelMachine model;

    MachineOracle(GlobalView view, ModelMachine model) {
        this.view = view;
        this.model = model;
    }

    /** Returns the model, after applying all committed entries to it. */
    ModelMachine model() {
        while (model.applied() < view.committedLog().last()) {
            Entry next = view.committedLog().get(model.applied() + 1).entry();
            model.apply(Objects.requireNonNull(next));
        }
        return model;
    }

    void applied(int node, long applied, long digest) {
        long committed = view.committedLog().last();
        if (applied > committed) {
            view.report(
                    "StateMachineSafety",
                    node,
                    "has applied index " + applied + ", but the highest committed index is " + committed);
        } else {
            view.require(
                    digest == model().digest(applied),
                    "StateMachineSafety",
                    node,
                    "its state after entry %s differs from the model",
                    applied);
        }
    }

    void replying(int node, KvRequest request, KvReply reply, long applied) {
        view.met(
                Situation.SERVER_BUSY,
                reply instanceof KvReply.Refused refused && refused.reason() == KvReply.Reason.BUSY);
        if (!(reply instanceof KvReply.Done done) || view.isViolated()) {
            return;
        }
        if (request.body() instanceof Command command) {
            view.require(
                    model().answers(command, done.result()),
                    "Answered",
                    node,
                    "responds to %s with %s, which no committed entry produced",
                    command,
                    done.result());
        } else if (request.body() instanceof Read read) {
            checkRead(node, read, done.result(), applied);
        }
    }

    private void checkRead(int node, Read read, Result result, long applied) {
        if (read instanceof Watch watch) {
            checkWatch(node, watch, result, applied);
            return;
        }
        Read asked = inner(read);
        view.met(Situation.RANGE_IN_PAGES, result instanceof Result.Page page && page.more());
        Result there = model().read(asked, applied);
        view.require(
                result.equals(there),
                "Answered",
                node,
                "responds to %s with %s after entry %s, but the model returns %s",
                read,
                result,
                applied,
                there);
    }

    /** Unwraps a stale or leased read. */
    private static Read inner(Read read) {
        if (read instanceof Stale stale) {
            return stale.read();
        }
        return read instanceof Leased leased ? leased.read() : read;
    }

    /** Checks that a watch response omits no change, and contains no change that the node has not applied. */
    private void checkWatch(int node, Watch watch, Result result, long applied) {
        if (result instanceof Result.Forgotten forgotten) {
            view.met(Situation.WATCH_TOO_LATE);
            view.require(
                    watch.after() < forgotten.oldest() && forgotten.oldest() <= applied,
                    "Answered",
                    node,
                    "responds to %s with %s after entry %s",
                    watch,
                    forgotten,
                    applied);
        } else if (result instanceof Result.Changes answer) {
            view.met(Situation.WATCH_ANSWERED, !answer.changes().isEmpty());
            List<Result.Change> there = model().changes(watch.prefix(), watch.after(), answer.revision());
            view.require(
                    answer.changes().equals(there)
                            && there.size() <= watch.limit()
                            && answer.revision() >= watch.after()
                            && answer.revision() <= Math.max(applied, watch.after()),
                    "Answered",
                    node,
                    "responds to %s with %s after entry %s, but the model's changes are %s",
                    watch,
                    answer,
                    applied,
                    there);
        } else {
            view.report("Answered", node, "responds to " + watch + " with " + result);
        }
    }

    /** Compares the complete state with the model. This is slow, so it is not done after every entry. */
    void checkWhole(int node, KvState state) {
        view.require(
                state.applied() != model().applied()
                        || (model().holds(state.map(), state.applied())
                                && model().isOpen(state.sessions().byId())),
                "StateMachineSafety",
                node,
                "its map or its sessions after entry %s differ from the model",
                state.applied());
    }

    void ended(History history) {
        for (Operation operation : history.operations()) {
            Bytes key = Bytes.utf8(String.valueOf(operation.key()));
            switch (operation.function()) {
                case "get" -> checkRead(key, operation);
                case "put", "cas" -> checkWrite(key, operation);
                default -> {} // a delete has no unique value to look up
            }
        }
    }

    private void checkRead(Bytes key, Operation read) {
        if (read.output() instanceof String value) {
            int times = model().writings(key, Bytes.utf8(value));
            view.require(times > 0, "Acknowledged", 0, "a read of %s returned %s, which was never written", key, value);
        }
    }

    private void checkWrite(Bytes key, Operation write) {
        String value = written(write.input());
        if (value == null) {
            return;
        }
        int times = model().writings(key, Bytes.utf8(value));
        boolean done = write.ok() && !(write.output() instanceof List);
        if (write.outcome() == Outcome.UNKNOWN) {
            view.met(times == 0 ? Situation.UNKNOWN_WITHOUT_EFFECT : Situation.UNKNOWN_TOOK_EFFECT);
        }
        boolean right = switch (write.outcome()) {
            case OK -> times == (done ? 1 : 0);
            case FAIL -> times == 0;
            case UNKNOWN -> times <= 1;
        };
        view.require(
                right,
                "Acknowledged",
                0,
                "the write of %s took effect %s times, but its client saw %s",
                value,
                times,
                write);
    }

    /** Returns the value that a put or a successful compare-and-set writes. */
    private static @Nullable String written(@Nullable Object input) {
        Object value = input instanceof List<?> expectedAndNew ? expectedAndNew.get(1) : input;
        return value instanceof String text ? text : null;
    }
}
