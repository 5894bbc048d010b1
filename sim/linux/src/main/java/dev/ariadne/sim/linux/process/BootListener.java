package dev.ariadne.sim.linux.process;

import dev.ariadne.sim.world.Trace;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Lets the class of a server prepare each boot of its machine, before the program starts. */
public abstract class BootListener {
    private record Key(Trace run, int machine) {}

    /** A machine's program receives only strings, so its kernel looks the listener up. */
    private static final Map<Key, BootListener> registered = new ConcurrentHashMap<>();

    protected abstract void boots(Kernel kernel);

    /** Returns the action that removes the registration. */
    protected final Runnable listenTo(Trace run, int machine) {
        Key key = new Key(run, machine);
        registered.put(key, this);
        return () -> registered.remove(key);
    }

    static @Nullable BootListener of(Trace run, int machine) {
        return registered.get(new Key(run, machine));
    }
}
