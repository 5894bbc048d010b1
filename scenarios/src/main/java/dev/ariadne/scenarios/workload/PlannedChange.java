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

    /** Requests a leadership transfer. */
    record Transfer(int to) implements PlannedChange {}

    /** Makes a node forget its leader. */
    record Forget(int node) implements PlannedChange {}

    /**
     * Replaces a voter under the same ID: it restarts with an empty disk, is removed, rejoins as a learner and is
     * promoted.
     */
    record Replace(int node) implements PlannedChange {}

    /**
     * Requests a joint membership change that merely updates the given voter, so the membership stays the same. The
     * operator sends it even if another change is in progress, and does not wait for a response.
     */
    record Rush(int node) implements PlannedChange {}

    /**
     * Adds a node as a learner that is promoted once it has caught up, or updates an existing member's address.
     *
     * @param comes whether the added node ever starts
     */
    record Add(int node, boolean comes) implements PlannedChange {}

    /** Promotes a learner to a voter. */
    record Promote(int node) implements PlannedChange {}

    /** Destroys a node permanently, if the cluster can spare it. */
    record Lose(int node) implements PlannedChange {}

    /** Saves a copy of a node's disk, like a snapshot of a virtual machine. */
    record CopyDisk(int node) implements PlannedChange {}

    /** Restores the saved copy of a node's disk, if the cluster can spare the node. */
    record PutBack(int node) implements PlannedChange {}

    /** Takes a backup from a node, if it is running. */
    record BackUp(int node) implements PlannedChange {}

    /** Replaces the cluster with one of the given size that starts from the last backup, if there is one. */
    record Restore(int members) implements PlannedChange {}

    /** Replaces the cluster with one of the given size that starts from the most up-to-date disk of a majority. */
    record Renew(int members) implements PlannedChange {}

    /** Formats the action as a plan line. */
    static String write(PlannedChange planned) {
        if (planned instanceof Change change) {
            return (PREFIX + "change " + text(change.transition()) + " " + Single.toString(change.changes())).strip();
        } else if (planned instanceof Transfer transfer) {
            return PREFIX + "transfer " + transfer.to();
        } else if (planned instanceof Forget forget) {
            return PREFIX + "forget " + forget.node();
        } else if (planned instanceof Replace replace) {
            return PREFIX + "replace " + replace.node();
        } else if (planned instanceof Rush rush) {
            return PREFIX + "rush " + rush.node();
        } else if (planned instanceof Add add) {
            return PREFIX + (add.comes() ? "add " : "add-absent ") + add.node();
        } else if (planned instanceof Promote promote) {
            return PREFIX + "promote " + promote.node();
        } else if (planned instanceof Lose lose) {
            return PREFIX + "lose " + lose.node();
        } else if (planned instanceof CopyDisk copy) {
            return PREFIX + "copy-disk " + copy.node();
        } else if (planned instanceof PutBack putBack) {
            return PREFIX + "put-back " + putBack.node();
        } else if (planned instanceof BackUp backUp) {
            return PREFIX + "backup " + backUp.node();
        } else if (planned instanceof Restore restore) {
            return PREFIX + "restore " + restore.members();
        } else if (planned instanceof Renew renew) {
            return PREFIX + "renew " + renew.members();
        }
        throw new AssertionError(planned);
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
            return switch (words[0]) {
                case "change" -> new Change(transition(words[1]), Single.parseAll(words.length == 3 ? words[2] : ""));
                case "transfer" -> new Transfer(node(words[1]));
                case "forget" -> new Forget(node(words[1]));
                case "replace" -> new Replace(node(words[1]));
                case "rush" -> new Rush(node(words[1]));
                case "add" -> new Add(node(words[1]), true);
                case "add-absent" -> new Add(node(words[1]), false);
                case "promote" -> new Promote(node(words[1]));
                case "lose" -> new Lose(node(words[1]));
                case "copy-disk" -> new CopyDisk(node(words[1]));
                case "put-back" -> new PutBack(node(words[1]));
                case "backup" -> new BackUp(node(words[1]));
                case "restore" -> new Restore(node(words[1]));
                case "renew" -> new Renew(node(words[1]));
                default -> throw new IllegalArgumentException("'" + words[0] + "' is not a known action");
            };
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
