package dev.ariadne.sim.redis.fallback;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.Settings;
import java.util.Optional;

/** Rejects the commands that would leave the simulation in the fallback, or whose results would not follow the seed. */
final class UnsupportedCommands {
    private static final String PERSISTENCE = "declare persistence with setting(\"appendonly\", \"yes\")";

    private UnsupportedCommands() {}

    static void check(Command command, boolean isInTransaction) throws ServerException {
        Optional<String> reason = objection(command, isInTransaction);
        if (reason.isPresent()) {
            throw new ServerException(
                    FailureType.NOT_SIMULATED,
                    "The Redis command " + command + " is not supported in the fallback mode, because " + reason.get()
                            + ".");
        }
    }

    private static Optional<String> objection(Command command, boolean isInTransaction) {
        String subcommand = command.keyword(1);
        return switch (command.name()) {
            case "SAVE", "BGSAVE", "BGREWRITEAOF", "WAITAOF" ->
                Optional.of("snapshots and syncs on request are not simulated; " + PERSISTENCE);
            case "REPLICAOF", "SLAVEOF", "SYNC", "PSYNC", "REPLCONF", "FAILOVER", "MIGRATE" ->
                Optional.of("connections between servers are not simulated");
            case "SHUTDOWN" -> Optional.of("the simulation controls the process; call machine().stop() in the test");
            case "MEMORY" ->
                when(
                        !subcommand.equals("USAGE") && !subcommand.equals("HELP"),
                        "its result depends on the allocator and on background threads");
            case "INFO" -> when(isInTransaction, "its result inside MULTI would describe the real computer");
            case "CONFIG" ->
                subcommand.equals("SET")
                        ? configObjection(command)
                        : when(subcommand.equals("REWRITE"), "the test owns the configuration; call setting() there");
            default -> Optional.empty();
        };
    }

    private static Optional<String> configObjection(Command command) {
        for (int i = 2; i < command.words().size(); i += 2) {
            Optional<String> reason = Settings.isSimulated(command.word(i))
                    ? Optional.of("persistence cannot change during a run; " + PERSISTENCE)
                    : Settings.objection(command.word(i), command.word(i + 1));
            if (command.keyword(i).equals("SAVE") && !command.word(i + 1).isEmpty()) {
                return Optional.of("a run can only remove its save points; declare them with setting(\"save\", ...)");
            } else if (reason.isPresent()) {
                return reason;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> when(boolean condition, String reason) {
        return condition ? Optional.of(reason) : Optional.empty();
    }
}
