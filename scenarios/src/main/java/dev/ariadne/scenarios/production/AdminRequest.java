package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.Operator;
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
        ADD,
        ADD_LEARNER,
        REMOVE,
        PROMOTE,
        LEAD
    }

    HttpCall call() {
        String path = Operator.path(id);
        return switch (verb) {
            case ADD -> new HttpCall("PUT", path, Bytes.utf8(address));
            case ADD_LEARNER -> new HttpCall("PUT", path + "?learner", Bytes.utf8(address));
            case REMOVE -> new HttpCall("DELETE", path, Bytes.EMPTY);
            case PROMOTE -> new HttpCall("POST", path + "/promote", Bytes.EMPTY);
            case LEAD -> new HttpCall("POST", path + "/lead", Bytes.EMPTY);
        };
    }

    /** Returns whether the success of this request explains a member's entries before and after it. No node runs for a new ID. */
    boolean explains(MemberList.@Nullable Listed before, MemberList.@Nullable Listed after) {
        return switch (verb) {
            case ADD, ADD_LEARNER -> new MemberList.Listed(address, before != null && before.isVoter()).equals(after);
            case REMOVE -> after == null;
            case PROMOTE -> before != null && before.equals(after);
            case LEAD -> before != null && before.isVoter() && before.equals(after);
        };
    }

    /** Returns whether a rejection tells the operator what to do. Status 503 always means that the request can be repeated. */
    static boolean namesNextStep(Response rejection) {
        return rejection.status() == 503 || NEXT_STEP.matcher(rejection.toString()).find();
    }

    @Override
    public String toString() {
        return (Parameters.word(verb) + " " + id + " " + address).strip();
    }
}
