package dev.ariadne.scenarios.production;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.Draws;
import java.util.List;

/** An event in the life of a production cluster, with its check. In a plan, it is an operation such as {@code operator handover by=removal}. */
interface Situation {
    String PREFIX = "operator ";

    /** Performs the situation on a cluster of at least three voters, and advances simulated time until it is over. */
    void perform(Deployment cluster);

    /**
     * Returns the overlaps under which all checks of this situation must still hold.
     *
     * @param hasSpareNode whether the cluster keeps its quorum without two of its nodes
     */
    default List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of();
    }

    /** The kinds of situations. */
    enum Kind {
        SLOW,
        CATCH_UP,
        CLIENT_BURST,
        BLOCKED_FORWARDING,
        LARGE_COMMAND,
        HANDOVER,
        FAILOVER,
        WRONG_DIRECTORY,
        MIGRATE,
        RESTORE,
        CARELESS,
        OUTAGE,
        FILLING_DISK,
        ROLLING_RESTART,
        PARTIAL_RESTART,
        ROGUE_CLIENT,
        STALLS,
        BACKUP,
        BAD_STARTS,
        DEAD_CONNECTIONS,
        DIVERGENCE,
        FORMAT,
        LEARNER,
        POWER_LOSS,
        QUOTA,
        RELOCATE,
        SLOW_COMMIT,
        VANISHING_FILES;

        private Situation create(Parameters parameters) {
            return switch (this) {
                case SLOW -> new SlowNodes(parameters);
                case CATCH_UP -> new CatchUp(parameters);
                case CLIENT_BURST -> new ClientBurst(parameters);
                case BLOCKED_FORWARDING -> new BlockedForwarding(parameters);
                case LARGE_COMMAND -> new LargeCommand(parameters);
                case HANDOVER -> new Handover(parameters);
                case FAILOVER -> new Failover(parameters);
                case WRONG_DIRECTORY -> new WrongDirectory(parameters);
                case MIGRATE -> new Migration(parameters);
                case RESTORE -> new Restore(parameters);
                case CARELESS -> new CarelessOperator(parameters);
                case OUTAGE -> new Outage(parameters);
                case FILLING_DISK -> new FillingDisk(parameters);
                case ROLLING_RESTART -> new RollingRestart(parameters);
                case PARTIAL_RESTART -> new PartialRestart(parameters);
                case ROGUE_CLIENT -> new RogueClient(parameters);
                case STALLS -> new Stalls(parameters);
                case BACKUP -> new BackupDrill(parameters);
                case BAD_STARTS -> new BadStarts(parameters);
                case DEAD_CONNECTIONS -> new DeadConnections(parameters);
                case DIVERGENCE -> new Divergence(parameters);
                case FORMAT -> new FormatChange(parameters);
                case LEARNER -> new Learner(parameters);
                case POWER_LOSS -> new PowerLoss(parameters);
                case QUOTA -> new FullStore(parameters);
                case RELOCATE -> new Relocation(parameters);
                case SLOW_COMMIT -> new SlowCommit(parameters);
                case VANISHING_FILES -> new VanishingFiles(parameters);
            };
        }

        /** Returns a plan line with the given parameters, and random values for the others. */
        String generate(String fixed, int nodes, Draws draws) {
            Parameters parameters = new Parameters(fixed, draws);
            List<Overlap> overlaps = create(parameters).overlaps(nodes >= 5);
            parameters.optional("during", Overlap.NONE, draws.nextInt(6) == 0 ? List.of() : overlaps);
            return PREFIX + Parameters.word(this) + " " + parameters.toText();
        }
    }

    /** @throws IllegalArgumentException if the line is invalid */
    static Situation parse(String line) {
        try {
            String[] words = line.split(" ", 3);
            checkArgument(line.startsWith(PREFIX) && words.length == 3, "write 'operator KIND NAME=VALUE...'");
            Parameters parameters = new Parameters(words[2], null);
            Situation situation =
                    Parameters.constant("the kind", Kind.class, words[1]).create(parameters);
            Overlap overlap = parameters.optional("during", Overlap.NONE, List.of());
            parameters.toText();
            return cluster -> {
                cluster.interference.changeTo(overlap);
                situation.perform(cluster);
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("operation '" + line + "': " + e.getMessage(), e);
        }
    }
}
