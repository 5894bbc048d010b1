package dev.ariadne.scenarios.steps;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.ReplicatedState;
import dev.ariadne.scenarios.oracle.Oracles;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sequence of commands that the replicas have applied, and the state machines that must agree with it. A command is a key
 * and a unique value. Its result is its position in the sequence, starting at 1.
 */
final class CommandLog {

    private final Oracles oracles;
    private final List<String> agreed = new ArrayList<>();

    CommandLog(Oracles oracles) {
        this.oracles = oracles;
    }

    int size() {
        return agreed.size();
    }

    /** Returns 0 if no replica has applied the command. */
    int positionOf(String command) {
        return agreed.indexOf(command) + 1;
    }

    /** The state of one process, which is the list of its commands. */
    final class State implements ReplicatedState<Long> {
        private final int node;
        private final List<String> commands = new ArrayList<>();

        State(int node) {
            this.node = node;
        }

        int size() {
            return commands.size();
        }

        /** Returns the latest command for a key, or null. */
        @Nullable
        String latest(String key) {
            return commands.stream()
                    .filter(command -> command.startsWith(key + " "))
                    .reduce((older, newer) -> newer)
                    .orElse(null);
        }

        @Override
        public Long apply(Bytes bytes) {
            String command = bytes.toUtf8();
            commands.add(command);
            if (commands.size() > agreed.size()) {
                if (agreed.contains(command)) {
                    report("applies '" + command + "' twice");
                }
                agreed.add(command);
            } else if (!agreed.get(commands.size() - 1).equals(command)) {
                report("applies '" + command + "' at position " + commands.size() + ", where another node applied '"
                        + agreed.get(commands.size() - 1) + "'");
            }
            return (long) commands.size();
        }

        @Override
        public Iterable<Bytes> snapshot() {
            return commands.stream().map(Bytes::utf8).toList();
        }

        @Override
        public void restore(Iterator<Bytes> pieces) {
            commands.clear();
            pieces.forEachRemaining(piece -> commands.add(piece.toUtf8()));
            if (commands.size() > agreed.size()
                    || !agreed.subList(0, commands.size()).equals(commands)) {
                report("restores a snapshot whose commands differ from the applied ones");
            }
        }

        private void report(String what) {
            oracles.report("StateMachineSafety", node, what);
        }
    }
}
