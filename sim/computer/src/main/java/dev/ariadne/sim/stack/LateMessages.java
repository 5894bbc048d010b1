package dev.ariadne.sim.stack;

import java.util.ArrayList;
import java.util.List;

/** Holds one datagram or the packets of one connection, while all other traffic from the same host arrives as usual. */
final class LateMessages {
    private final List<Delay> delays = new ArrayList<>(0);

    /** The packets of one late delivery. Its first packet selects the connection. */
    static final class Delay {
        private final int peer;
        private final Runnable onHold;
        private final List<Packet> held = new ArrayList<>();

        private Delay(int peer, Runnable onHold) {
            this.peer = peer;
            this.onHold = onHold;
        }

        private boolean selects(Packet packet) {
            if (held.isEmpty()) {
                return packet.data().length > 0;
            }
            Packet first = held.get(0);
            return !first.is(Packet.UDP)
                    && !packet.is(Packet.UDP)
                    && packet.fromPort() == first.fromPort()
                    && packet.toPort() == first.toPort();
        }
    }

    Delay begin(int peer, Runnable onHold) {
        Delay delay = new Delay(peer, onHold);
        delays.add(delay);
        return delay;
    }

    /** Keeps a packet if a delay selects it, and returns whether it was kept. */
    boolean holds(int from, Packet packet) {
        for (int i = 0; i < delays.size(); i++) {
            Delay delay = delays.get(i);
            if (delay.peer == from && delay.selects(packet)) {
                delay.held.add(packet);
                delay.onHold.run();
                return true;
            }
        }
        return false;
    }

    /** Returns the held packets in the order of their arrival. */
    List<Packet> end(Delay delay) {
        delays.remove(delay);
        return delay.held;
    }
}
