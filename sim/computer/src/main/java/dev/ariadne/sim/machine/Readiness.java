package dev.ariadne.sim.machine;

import dev.ariadne.sim.stack.Endpoint;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A condition that a server's current process must meet before it counts as ready. */
interface Readiness {
    /** Returns what is still missing, as a clause such as "nothing listens on port 80", or null if the condition holds. */
    @Nullable
    String missing(Machine machine, MachineProcess process);

    /** Returns whether the condition may have held at some time in a process that has exited, even if the test never checked it. */
    boolean mayHaveHeld(Machine machine, MachineProcess process);

    default void printed(Machine machine, String line) {}

    /** The process accepts connections or datagrams from other machines on a port. */
    record Port(int port) implements Readiness {
        @Override
        public @Nullable String missing(Machine machine, MachineProcess process) {
            List<Endpoint> all = process.stack().listening();
            List<Endpoint> onPort =
                    all.stream().filter(endpoint -> endpoint.port() == port).toList();
            if (onPort.stream().anyMatch(endpoint -> !endpoint.address().isLoopback())) {
                return null;
            } else if (!onPort.isEmpty()) {
                return "it listens on port " + port + " only at "
                        + onPort.get(0).address() + ", which other machines cannot reach. Bind it to 0.0.0.0";
            }
            List<Integer> others = all.stream().map(Endpoint::port).distinct().toList();
            return "it does not listen on port " + port + (others.isEmpty() ? "" : ", only on " + others);
        }

        @Override
        public boolean mayHaveHeld(Machine machine, MachineProcess process) {
            return process.stack().openedPorts().contains(port);
        }
    }

    /** The server has recovered its data, according to code outside the machine. */
    record Recovered(BooleanSupplier isRecovering) implements Readiness {
        @Override
        public @Nullable String missing(Machine machine, MachineProcess process) {
            return isRecovering.getAsBoolean() ? "it is still recovering its data" : null;
        }

        @Override
        public boolean mayHaveHeld(Machine machine, MachineProcess process) {
            return true;
        }
    }

    /** The process has printed a matching line. */
    final class Log implements Readiness {
        private final Pattern pattern;
        private int matchedIncarnation;

        Log(Pattern pattern) {
            this.pattern = pattern;
        }

        @Override
        public void printed(Machine machine, String line) {
            if (matchedIncarnation != machine.incarnation()
                    && pattern.matcher(line).find()) {
                matchedIncarnation = machine.incarnation();
            }
        }

        @Override
        public @Nullable String missing(Machine machine, MachineProcess process) {
            return matchedIncarnation == machine.incarnation() ? null : "it has not printed \"" + pattern + "\"";
        }

        @Override
        public boolean mayHaveHeld(Machine machine, MachineProcess process) {
            return missing(machine, process) == null;
        }
    }

    /** The process has responded to an HTTP GET request with a status from 200 to 299. */
    final class Http implements Readiness {
        private static final long RETRY_NANOS = 100_000_000;

        private final int port;
        private final String path;
        private int readyIncarnation;
        private long nextProbeNanos;
        private String lastResult = "has had no response";

        Http(int port, String path) {
            this.port = port;
            this.path = path;
        }

        @Override
        public @Nullable String missing(Machine machine, MachineProcess process) {
            int incarnation = machine.incarnation();
            if (readyIncarnation == incarnation) {
                return null;
            }
            String notListening = new Port(port).missing(machine, process);
            if (notListening != null) {
                return notListening;
            }
            Machines machines = machine.machines();
            if (machines.world().now() >= nextProbeNanos) {
                nextProbeNanos = Long.MAX_VALUE;
                machines.probe().get(machine, port, path, (isSuccess, result) -> {
                    readyIncarnation = isSuccess ? incarnation : readyIncarnation;
                    lastResult = result;
                    nextProbeNanos = machines.world().now() + RETRY_NANOS;
                });
            }
            return "GET " + path + " on port " + port + " " + lastResult;
        }

        /** Requests are sent only while the test waits, so an open port must suffice. */
        @Override
        public boolean mayHaveHeld(Machine machine, MachineProcess process) {
            return new Port(port).mayHaveHeld(machine, process);
        }
    }

    /** The default: the process listens on any port, or has run for a second. */
    final class Started implements Readiness {
        private static final long NANOS = 1_000_000_000;

        private int incarnation;
        private long firstSeenNanos;

        @Override
        public @Nullable String missing(Machine machine, MachineProcess process) {
            long now = machine.machines().world().now();
            if (incarnation != machine.incarnation()) {
                incarnation = machine.incarnation();
                firstSeenNanos = now;
            }
            boolean hasStarted = !process.stack().listening().isEmpty() || now - firstSeenNanos >= NANOS;
            return hasStarted ? null : "it has only just started";
        }

        @Override
        public boolean mayHaveHeld(Machine machine, MachineProcess process) {
            return !process.stack().openedPorts().isEmpty() || process.ageNanos() >= NANOS;
        }
    }
}
