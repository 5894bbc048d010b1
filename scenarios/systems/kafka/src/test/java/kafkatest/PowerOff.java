package kafkatest;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.MachineFault;

/** A power loss that always hits the same machine, while the other faults hit all brokers. */
record PowerOff(Machine machine) implements MachineFault {
    @Override
    public String name() {
        return "power-off";
    }

    @Override
    public void begin(Runnable onEffect) {
        onEffect.run();
        machine.powerOff();
    }

    @Override
    public void end(Runnable onEffect) {
        machine.start();
    }
}
