package dev.ariadne.sim.hook;

/** A call from a simulated thread into the simulator. Hooks have no effect on that thread until the call is closed. */
final class SystemCall implements AutoCloseable {
    final Guest guest = Guest.required();

    SystemCall() {
        guest.inside = true;
    }

    NetCalls net() {
        return guest.net();
    }

    @Override
    public void close() {
        guest.inside = false;
    }
}
