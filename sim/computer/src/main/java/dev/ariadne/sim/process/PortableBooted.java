package dev.ariadne.sim.process;

/** Adapts a running program that does not know the simulator. */
record PortableBooted(dev.ariadne.host.Booted program) implements Booted {
    static Booted of(dev.ariadne.host.Booted program) {
        return program instanceof Booted own ? own : new PortableBooted(program);
    }

    @Override
    public void receive(int from, byte[] message) {
        program.receive(from, message);
    }
}
