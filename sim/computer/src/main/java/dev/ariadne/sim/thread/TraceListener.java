package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.hook.TraceHooks;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;

/** Passes the observations of one thread of a traced run to the recorders. The hooks are enabled when its methods are called. */
final class TraceListener implements TraceHooks.Listener {
    private final SimThread thread;
    private final ThreadObserver observer;

    TraceListener(SimThread thread, ThreadObserver observer) {
        this.thread = thread;
        this.observer = observer;
    }

    @Override
    public void lockChanged(AbstractOwnableSynchronizer lock, boolean isHeld) {
        SimThread.simulate(() -> observer.lockChanged(lock, isHeld));
    }

    @Override
    public void bufferCreated(Object stream) {
        SimThread.simulate(() -> thread.threads.owner.bufferCreated(stream, observer::here));
    }

    @Override
    public void executes(int line) {
        if (!thread.isKilled()) {
            path().executes(thread.number(), observer.position, SourceLine.at(line));
        }
    }

    @Override
    public void meets(Throwable exception, int line, boolean isCaught) {
        if (!thread.isKilled()) {
            SimThread.simulate(
                    () -> path().interrupts(thread, observer.position, exception, SourceLine.at(line), isCaught));
        }
    }

    private PathRecorder path() {
        return thread.threads.activities().path();
    }
}
