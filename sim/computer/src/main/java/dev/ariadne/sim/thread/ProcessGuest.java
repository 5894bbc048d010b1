package dev.ariadne.sim.thread;

import static dev.ariadne.sim.thread.SimThread.simulate;

import dev.ariadne.sim.hook.FileCalls;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.hook.RaceHooks;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Implements the hooks that concern a whole process by delegating them to the process of the calling thread. {@link SimThread} adds the hooks
 * that concern the thread itself, and schedules it.
 */
abstract class ProcessGuest extends Guest {
    final Threads threads;

    ProcessGuest(Threads threads) {
        this.threads = threads;
    }

    /** Unwinds this thread by throwing an error if its process has ended. */
    abstract void checkAlive();

    /** Blocks until the process ends, and then unwinds this thread. Never returns. */
    abstract Error waitUntilKilled();

    @Override
    public boolean isOfSameRun(@Nullable Thread other) {
        return other != null && Guest.of(other) instanceof ProcessGuest guest && threads.areOfSameRun(guest.threads);
    }

    // Randomness and counters.

    @Override
    public long salt() {
        return threads.owner.salt();
    }

    @Override
    public int next(Series series) {
        return threads.owner.next(series);
    }

    // Lifecycle.

    @Override
    public void exit(int status, boolean runsHooks) {
        checkAlive();
        threads.owner.exit(status, runsHooks);
        throw waitUntilKilled();
    }

    @Override
    public void addShutdownHook(Thread hook) {
        checkAlive();
        threads.owner.addShutdownHook(hook);
    }

    @Override
    public boolean removeShutdownHook(Thread hook) {
        return threads.owner.removeShutdownHook(hook);
    }

    // Resources.

    /** Notifies the detector of data races directly, because a system call has already disabled the hooks. */
    final void reportIo(RaceHooks.Event event, @Nullable Object medium, int key) {
        RaceHooks.Listener detector = races;
        if (detector != null && !isKilled() && !isOutside()) {
            simulate(() -> detector.on(event, medium, key, 0));
        }
    }

    @Override
    public long processId() {
        return simulate(threads.host::processId);
    }

    @Override
    public Object process() {
        return threads.process;
    }

    @Override
    public int processors() {
        return threads.owner.processors();
    }

    @Override
    public boolean hasChosenProcessors() {
        return threads.owner.hasChosenProcessors();
    }

    @Override
    public ForkJoinPool commonPool() {
        return threads.owner.commonPool();
    }

    @Override
    public ScheduledThreadPoolExecutor delayer() {
        return simulate(threads.owner::delayer);
    }

    @Override
    public ClassLoader systemLoader() {
        return threads.owner.systemLoader();
    }

    @Override
    public ThreadGroup mainGroup() {
        return threads.owner.mainGroup();
    }

    @Override
    public FileCalls files() {
        reportIo(RaceHooks.Event.RELEASE, RaceHooks.FILES, RaceHooks.ANY);
        return threads.owner.files();
    }

    @Override
    public NetCalls net() {
        checkAlive();
        reportIo(RaceHooks.Event.SEND, null, RaceHooks.ANY);
        return threads.owner.net();
    }

    @Override
    public Map<String, @Nullable Object> statics() {
        return threads.owner.statics();
    }

    @Override
    public Object beans() {
        return simulate(threads.owner::beans);
    }

    @Override
    public Properties properties() {
        return threads.owner.properties();
    }

    @Override
    public void properties(@Nullable Properties replaced) {
        threads.owner.properties(replaced);
    }

    @Override
    public Map<String, String> environment() {
        return threads.owner.environment();
    }

    @Override
    public InputStream input() {
        return threads.owner.input();
    }

    @Override
    public void input(InputStream replaced) {
        threads.owner.input(replaced);
    }

    @Override
    public PrintStream output(boolean isError) {
        return threads.owner.output(isError);
    }

    @Override
    public void output(boolean isError, PrintStream replaced) {
        threads.owner.output(isError, replaced);
    }

    @Override
    public List<String> command() {
        return threads.owner.command();
    }

    @Override
    public List<String> allowedNativeCode() {
        return threads.owner.allowedNativeCode();
    }

    // Diagnostics.

    @Override
    public Error refuse(String call) {
        checkAlive();
        simulate(() -> threads.owner.refuse(call));
        throw waitUntilKilled();
    }

    @Override
    public Error refuse(String call, String remedy) {
        checkAlive();
        simulate(() -> threads.owner.refuse(call, remedy));
        throw waitUntilKilled();
    }

    @Override
    public void notChecked(String text) {
        if (!isKilled()) {
            simulate(() -> threads.owner.notChecked(text));
        }
    }

    @Override
    public void retrieved(Throwable thrown) {
        threads.activities().setInFuture(thrown, false);
        simulate(() -> threads.owner.retrieved(thrown));
    }

    @Override
    public void note(String kind, String text) {
        simulate(() ->
                threads.host.trace().tell(threads.host.worldNow(), kind, threads.host.id(), threads.host.id(), text));
    }

    // Statistics.

    @Override
    public List<Thread> threads() {
        return simulate(() -> threads.alive().stream().map(SimThread::thread).toList());
    }

    @Override
    public long processCpuNanos() {
        return threads.cpuNanos;
    }

    @Override
    public long startedThreads() {
        return threads.started();
    }

    @Override
    public int peakThreads() {
        return threads.peak();
    }

    @Override
    public void resetPeakThreads() {
        threads.resetPeak();
    }

    @Override
    public long uptimeNanos() {
        return threads.host.now() - threads.startNanos;
    }

    @Override
    public long peekNanoTime() {
        return threads.host.now();
    }

    @Override
    public long peekEpochNanos() {
        return threads.owner.epochNanos(peekNanoTime());
    }

    @Override
    public long startEpochMillis() {
        return threads.owner.startEpochMillis();
    }
}
