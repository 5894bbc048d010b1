package dev.ariadne.scenarios.production;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Backs up every member, including an impaired one. A backup must contain the write that was acknowledged just before it. A restore must reject
 * a corrupt or incomplete backup, and must not overwrite a directory.
 */
final class BackupDrill implements Situation {
    private static final String FILE = "/drill/backup";

    /** The position of the corruption, in thousandths of the backup's length. */
    private final int perMille;

    BackupDrill(Parameters parameters) {
        perMille = parameters.number("corrupt-per-mille", 20, 999);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return List.of(
                Overlap.FOLLOWER_BEHIND,
                Overlap.FOLLOWER_BEHIND,
                Overlap.FOLLOWER_SLOW_DISK,
                Overlap.FOLLOWER_CUT_OFF,
                Overlap.LEADER_FAULTS);
    }

    @Override
    public void perform(Deployment cluster) {

        for (Server node : cluster.members) {
            String marker = writeMarker(cluster);
            boolean isImpaired = cluster.interference.impaired().contains(node);
            Response backup = isImpaired
                    ? cluster.send(node, Step.backUp().call(), Duration.ofSeconds(2))
                    : cluster.perform(Step.backUp(), () -> node);
            if (backup.status() == 200) {
                checkContains(cluster, backup.body().toByteArray(), marker);
                cluster.reached(Condition.IMPAIRED_NODE_BACKED_UP, isImpaired);
            }
        }
        Server workstation = cluster.newMachine();
        String marker = writeMarker(cluster);
        byte[] backup = download(cluster, workstation);
        checkContains(cluster, backup, marker);

        workstation.replaceDirectory(1);
        int position = (int) ((backup.length - 1L) * Math.min(perMille, 1_000) / 1_000);
        require(
                cluster,
                !restores(cluster, workstation, DirectoryCopy.flip(backup, position)),
                "accepts a corrupt backup");
        require(
                cluster,
                !restores(cluster, workstation, Arrays.copyOf(backup, position)),
                "accepts an incomplete backup");
        require(cluster, restores(cluster, workstation, backup), "rejects an intact backup after failed attempts");
        DirectoryCopy restored = DirectoryCopy.of(workstation);
        require(
                cluster,
                !restores(cluster, workstation, backup)
                        && DirectoryCopy.of(workstation).without(".").equals(restored.without(".")),
                "overwrites an existing directory");
    }

    private static String writeMarker(Deployment cluster) {
        String marker = "written at " + cluster.now();
        cluster.write("backed-up", Bytes.utf8(marker));
        return marker;
    }

    private static void checkContains(Deployment cluster, byte[] backup, String marker) {
        cluster.check(
                "Backup",
                new String(backup, ISO_8859_1).contains(marker),
                () -> "a backup lacks the value '" + marker
                        + "', which was acknowledged before the backup was requested");
    }

    private static byte[] download(Deployment cluster, Server workstation) {
        if (!cluster.runsStore) {
            return cluster.perform(Step.backUp()).body().toByteArray();
        }
        ServiceLevel.whenHealthy(cluster);
        workstation.machine().write(FILE + ".older", ""); // creates the directory
        Server donor = cluster.any(cluster.unimpaired());
        cluster.load.configure(workstation);
        cluster.runCommand(
                workstation,
                Stream.concat(Stream.of("backup", FILE), cluster.load.credentials.backupOptions(donor).stream())
                        .toArray(String[]::new));
        return workstation.machine().readBytes(FILE);
    }

    private static boolean restores(Deployment cluster, Server workstation, byte[] backup) {
        workstation.machine().writeBytes(FILE, backup);
        return cluster.exitStatusOf(workstation, Restore.command(cluster, workstation, List.of(workstation), FILE, 0))
                == 0;
    }

    private static void require(Deployment cluster, boolean condition, String failure) {
        cluster.check("Backup", condition, () -> "the restore " + failure);
    }
}
