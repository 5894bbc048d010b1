package dev.ariadne.scenarios.workload;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** An operator action in a plan. */
sealed interface PlannedChange {
    /** The prefix of operator lines in a plan. All other operation lines belong to clients. */
    String PREFIX = "operator ";

    /** Changes the membership. A removed node gets an empty disk and may join again. */
    record Change(Transition transition, List<Single> changes) implements PlannedChange {
        public Change {
            changes = List.copyOf(changes);
        }
    }

    /** An action whose only argument is a number, which is a node unless the verb says otherwise. */
    record Action(Verb verb, int number) implements PlannedChange {}

    enum Verb {
        /** Requests a leadership transfer. */
        TRANSFER,
        /** Makes a node forget its leader. */
        FORGET,
        /**
         * Replaces a voter under the same ID: it restarts with an empty disk, is removed, rejoins as a learner and is
         * promoted.
         */
        REPLACE,
        /**
         * Requests a joint membership change that merely updates the given voter, so the membership stays the same. The
         * operator sends it even if another change is in progress, and does not wait for a response.
         */
        RUSH,
        /** Adds a node as a learner that is promoted once it has caught up, or updates an existing member's address. */
        ADD,
        /** Like {@link #ADD}, but the added node never starts. */
        ADD_ABSENT,
        /** Promotes a learner to a voter. */
        PROMOTE,
        /** Destroys a node permanently, if the cluster can spare it. */
        LOSE,
        /** Saves a copy of a node's disk, like a snapshot of a virtual machine. */
        COPY_DISK,
        /** Restores the saved copy of a node's disk, if the cluster can spare the node. */
        PUT_BACK,
        /** Takes a backup from a node, if it is running. */
        BACKUP,
        /** Replaces the cluster with one of the given size that starts from the last backup, if there is one. */
        RESTORE,
        /** Replaces the cluster with one of the given size that starts from the most up-to-date disk of a majority. */
        RENEW;

        Action of(int number) {
            return new Action(this, number);
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Formats the action as a plan line. */
    static String write(PlannedChange planned) {
        if (planned instanceof Action action) {
            return PREFIX + action.verb().word() + " " + action.number();
        }
        Change change = (Change) planned;
        return (PREFIX + "change " + text(change.transition()) + " " + Single.toString(change.changes())).strip();
    }

    /** @throws IllegalArgumentException if the line is not a valid operator action; the message gives the reason */
    static PlannedChange parse(String line) {
        String[] words = line.substring(PREFIX.length()).split(" ", 3);
        try {
            checkArgument(words.length >= 2, "a word is missing");
            checkArgument(
                    words.length == 2 || words[0].equals("change"),
                    "unexpected argument '%s'",
                    words[words.length - 1]);
            if (words[0].equals("change")) {
                return new Change(transition(words[1]), Single.parseAll(words.length == 3 ? words[2] : ""));
            }
            for (Verb verb : Verb.values()) {
                if (verb.word().equals(words[0])) {
                    return verb.of(node(words[1]));
                }
            }
            throw new IllegalArgumentException("'" + words[0] + "' is not a known action");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + line
                            + "' is not 'operator change TRANSITION [v1 l2 r3 ...]', or 'operator WORD N' with one of"
                            + " transfer, forget, replace, rush, add, add-absent, promote, lose, copy-disk, put-back, backup, restore and renew: "
                            + e.getMessage(),
                    e);
        }
    }

    private static Transition transition(String word) {
        for (Transition transition : Transition.values()) {
            if (text(transition).equals(word)) {
                return transition;
            }
        }
        String all = Arrays.stream(Transition.values()).map(PlannedChange::text).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("'" + word + "' is not one of " + all);
    }

    private static String text(Transition transition) {
        return transition.name().toLowerCase(Locale.ROOT);
    }

    private static int node(String word) {
        checkArgument(word.matches("[1-9][0-9]{0,4}"), "'%s' is not a node number", word);
        return Integer.parseInt(word);
    }
}
