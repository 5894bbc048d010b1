package dev.ariadne.sim.linux.file;

import dev.ariadne.sim.world.Trace;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Collects the accesses of one run's Linux programs to installed files. */
public final class AccessRecorder implements AutoCloseable {
    /** A machine's program receives only strings, so its kernel looks the recorder up. */
    private static final Map<Trace, AccessRecorder> registered = new ConcurrentHashMap<>();

    private final Trace run;
    private final Set<FileAccess> accesses = new LinkedHashSet<>();

    private AccessRecorder(Trace run) {
        this.run = run;
    }

    public static AccessRecorder start(Trace run) {
        AccessRecorder recorder = new AccessRecorder(run);
        registered.put(run, recorder);
        return recorder;
    }

    /** Returns the receiver of a run's accesses, which discards them if the run is not recorded. */
    public static Consumer<FileAccess> of(Trace run) {
        AccessRecorder recorder = registered.get(run);
        return recorder == null ? access -> {} : recorder.accesses::add;
    }

    public List<FileAccess> accesses() {
        return List.copyOf(accesses);
    }

    @Override
    public void close() {
        registered.remove(run);
    }
}
