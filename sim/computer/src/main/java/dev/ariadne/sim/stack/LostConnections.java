package dev.ariadne.sim.stack;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Drops all packets of single TCP connections in both directions, as a NAT or a load balancer does when it has forgotten them. */
final class LostConnections {
    private final List<Loss> losses = new ArrayList<>(0);

    /** The loss of the next connection on which this host sends data to a peer. */
    static final class Loss {
        private final int peer;
        private final Runnable onLoss;
        private @Nullable Packet first;

        private Loss(int peer, Runnable onLoss) {
            this.peer = peer;
            this.onLoss = onLoss;
        }

        /** Returns the first packet that was dropped, or null if this host has not sent any data yet. */
        @Nullable
        Packet first() {
            return first;
        }

        private boolean isOf(int host, int localPort, int remotePort) {
            return peer == host && first != null && first.fromPort() == localPort && first.toPort() == remotePort;
        }
    }

    Loss begin(int peer, Runnable onLoss) {
        Loss loss = new Loss(peer, onLoss);
        losses.add(loss);
        return loss;
    }

    void end(Loss loss) {
        losses.remove(loss);
    }

    boolean dropsOutgoing(int to, Packet packet) {
        if (losses.isEmpty() || packet.is(Packet.UDP)) {
            return false;
        } else if (drops(to, packet.fromPort(), packet.toPort(), packet)) {
            return true;
        }
        for (Loss loss : losses) {
            if (loss.peer == to && loss.first == null && packet.data().length > 0) {
                loss.first = packet;
                loss.onLoss.run();
                return true;
            }
        }
        return false;
    }

    boolean dropsIncoming(int from, Packet packet) {
        return !losses.isEmpty() && !packet.is(Packet.UDP) && drops(from, packet.toPort(), packet.fromPort(), packet);
    }

    private boolean drops(int peer, int localPort, int remotePort, Packet packet) {
        if (packet.is(Packet.SYN) && !packet.is(Packet.ACK)) { // a new connection can have the same ports
            losses.removeIf(loss -> loss.isOf(peer, localPort, remotePort));
        }
        return losses.stream().anyMatch(loss -> loss.isOf(peer, localPort, remotePort));
    }
}
