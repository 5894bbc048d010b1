package dev.ariadne.sim.stack;

/** One socket's claim on an address and a port. */
final class Binding {
    final int port;

    /** The bound address. Connecting a TCP socket replaces a wildcard with the source address. */
    IpAddress address;

    SocketSettings settings;
    boolean isListening;

    Binding(IpAddress address, int port, SocketSettings settings) {
        this.address = address;
        this.port = port;
        this.settings = settings;
    }

    /** Returns whether Linux would reject this binding because of an existing binding of the same port. */
    boolean conflictsWith(Binding existing) {
        if (existing == this || !(address.covers(existing.address) || existing.address.covers(address))) {
            return false;
        }
        boolean sharesPort = settings.reusePort() && existing.settings.reusePort();
        boolean sharesAddress = settings.reuseAddress() && existing.settings.reuseAddress() && !existing.isListening;
        return !sharesPort && !sharesAddress;
    }
}
