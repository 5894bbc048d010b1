package dev.ariadne.sim.stack;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.Draws;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The bound ports of a host, for one protocol. */
final class Ports {
    private static final int EPHEMERAL_MIN = 32_768;
    private static final int EPHEMERAL_MAX = 60_999;

    private final TreeMap<Integer, List<Binding>> bindings = new TreeMap<>();

    /** The ephemeral port to try next. Ports are assigned in rotation, so that none is reused soon. */
    private int next;

    Ports(Draws draws) {
        next = draws.nextInt(EPHEMERAL_MIN, EPHEMERAL_MAX + 1);
    }

    /** Binds a port, or an unused ephemeral port if {@code port} is 0. */
    Binding bind(IpAddress address, int port, SocketSettings settings) throws BindException {
        checkArgument(port >= 0 && port < HostPort.PORTS_MAX, "port %s is not in 0 to 65535", port);
        Binding binding = new Binding(address, port == 0 ? ephemeral() : port, settings);
        checkNoConflict(binding);
        return add(binding);
    }

    /** Adds a binding without checking for conflicts, as for an accepted connection. */
    Binding add(Binding binding) {
        bindings.computeIfAbsent(binding.port, port -> new ArrayList<>(1)).add(binding);
        return binding;
    }

    void checkNoConflict(Binding binding) throws BindException {
        for (Binding existing : bindings.getOrDefault(binding.port, List.of())) {
            if (binding.conflictsWith(existing)) {
                throw new BindException("Address already in use");
            }
        }
    }

    /** Returns the next unused ephemeral port, or a used one if all are in use. */
    private int ephemeral() {
        int port = next;
        for (int tries = EPHEMERAL_MIN; tries < EPHEMERAL_MAX && bindings.containsKey(port); tries++) {
            port = port == EPHEMERAL_MAX ? EPHEMERAL_MIN : port + 1;
        }
        next = port == EPHEMERAL_MAX ? EPHEMERAL_MIN : port + 1;
        return port;
    }

    void free(Binding binding) {
        List<Binding> ofPort = bindings.get(binding.port);
        if (ofPort != null && ofPort.remove(binding) && ofPort.isEmpty()) {
            bindings.remove(binding.port);
        }
    }
}
