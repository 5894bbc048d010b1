package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.thread.Handoff;
import org.jspecify.annotations.Nullable;

/** An eventfd, with which the JDK wakes a selector. A write makes it readable until the next read. */
final class Signal extends Descriptor {
    private final Handoff handoff = new Handoff();
    private boolean isSet;

    @Override
    int ready() {
        return isSet ? NetCalls.IN | NetCalls.OUT : NetCalls.OUT;
    }

    @Override
    byte @Nullable [] read(int most) {
        boolean was = isSet;
        isSet = false;
        handoff.take();
        return was ? new byte[8] : null;
    }

    @Override
    int write(byte[] data) {
        isSet = true;
        handoff.give();
        changed();
        return data.length;
    }
}
