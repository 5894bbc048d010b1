package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import java.time.Duration;
import java.util.List;

/** Cuts the power of all working members just after a write. They must recover that write, and the state that earlier situations have left. */
final class PowerLoss implements Situation {
    private final Duration downtime;

    PowerLoss(Parameters parameters) {
        downtime = Duration.ofMillis(parameters.number("down-millis", 20, 300));
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return Overlap.ABSENT_FOLLOWER;
    }

    @Override
    public void perform(Deployment cluster) {

        cluster.interference.awaitLeaderFault();
        long revision = cluster.write("durable", Bytes.utf8("written")).revision();
        for (int machine : Deployment.machinesOf(cluster.unimpaired())) {
            cluster.inject(new Fault.Crash(machine, Crash.POWER_FAILURE, downtime.toNanos()));
        }
        cluster.sim.runFor(downtime.plus(NodeServers.POLL));
        cluster.interference.changeTo(Overlap.NONE); // a node with an old log takes part in the election
        long found = cluster.read("durable").revision();
        cluster.check(
                "Acknowledged",
                found >= revision,
                () -> "a write got revision " + revision + ", but its key has revision " + found
                        + " after a power loss");
    }
}
