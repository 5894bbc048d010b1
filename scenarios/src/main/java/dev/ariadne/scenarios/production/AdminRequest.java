package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.Operator;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.machines.store.Response;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An administrative request about one node ID, with the effect that its success must have.
 *
 * @param address the address to register, or an empty string if the request has none
 */
record AdminRequest(Verb verb, int id, String address) {
    private static final Pattern NEXT_STEP = Pattern.compile(
            "\\b(retry|try again|must|expected|like|first|instead)\\b|([;:,]|\\bso|\\bor) (use|check|list|start|restart|wait|send|choose|add|remove|promote|call|read|write|move)\\b");

    enum Verb {
        /** The older request, which adds a node or, on the store, moves a member. */
        PUT,
        ADD,
        ADD_LEARNER,
        MOVE,
        FORCE_MOVE,
        REMOVE,
        PROMOTE,
        LEAD;

        boolean hasAddress() {
            return this != REMOVE && this != PROMOTE && this != LEAD;
        }
    }

    HttpCall call() {
        String path = Operator.path(id);
        return switch (verb) {
            case PUT -> Step.add(id, address).call();
            case ADD -> new HttpCall("POST", path + "/add", Bytes.utf8(address));
            case ADD_LEARNER -> new HttpCall("POST", path + "/add?learner", Bytes.utf8(address));
            case MOVE -> Step.move(id, address).call();
            case FORCE_MOVE -> Step.forceMove(id, address).call();
            case REMOVE -> Step.remove(id).call();
            case PROMOTE -> new HttpCall("POST", path + "/promote", Bytes.EMPTY);
            case LEAD -> Step.lead(id).call();
        };
    }

    /** Returns whether the success of this request explains a member's entries before and after it. No node runs for a new ID. */
    boolean explains(MemberList.@Nullable Listed before, MemberList.@Nullable Listed after) {
        boolean isRegistered = new MemberList.Listed(address, before != null && before.isVoter()).equals(after);
        return switch (verb) {
            case PUT -> isRegistered;
            case ADD, ADD_LEARNER -> isRegistered && (before == null || before.equals(after));
            case MOVE, FORCE_MOVE -> isRegistered && before != null;
            case REMOVE -> after == null;
            case PROMOTE -> before != null && before.equals(after);
            case LEAD -> before != null && before.isVoter() && before.equals(after);
        };
    }

    /** Returns whether a rejection names a next step. Status 503 always means that the request can be repeated. */
    static boolean namesNextStep(Response rejection) {
        return rejection.status() == 503
                || NEXT_STEP.matcher(rejection.toString()).find();
    }

    @Override
    public String toString() {
        return (Parameters.word(verb) + " " + id + " " + address).strip();
    }
}
