package dev.ariadne.host.runtime;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Disk;
import dev.ariadne.host.Host;
import dev.ariadne.host.HostContract;
import dev.ariadne.host.Program;
import dev.ariadne.host.Timer;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Wire;
import io.netty.channel.Channel;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The host of a process in production. */
final class RealHost implements Host {
    final Calls calls;
    final TransportLog log;
    private final int id;
    private final int incarnation;
    private final Threads threads;
    private final Dispatcher dispatcher;
    private final Delivery delivery;
    private final Transport transport;
    private final @Nullable Channel server;
    private final RealDisk disk;
    private final HashFunction seeds;
    private final Set<String> actors = new TreeSet<>();
    private boolean hasBooted;

    /**
     * Takes the port and the directory of a process.
     *
     * @param chosen null if the user has chosen neither TLS nor plain TCP
     */
    RealHost(int id, Path directory, Map<Integer, Address> addresses, @Nullable Wire chosen, Threads threads)
            throws IOException {
        this.id = id;
        this.threads = threads;
        SecureRandom random = new SecureRandom();
        seeds = Hashing.sipHash24(random.nextLong(), random.nextLong());
        dispatcher = new Dispatcher(threads.loop, threads.stop, System::nanoTime);
        calls = new Calls(dispatcher, threads.stop);
        threads.afterLoop(calls::abortAll);
        delivery = new Delivery(dispatcher);
        log = new TransportLog(id, this::logUnlessStopping);

        Address own = addresses.get(id);
        Wire wire = Objects.requireNonNullElse(chosen, Wire.PLAIN);
        OwnCertificate.check(id, wire, own != null);
        Sockets sockets = new Sockets(threads);
        transport = new Transport(id, addresses, wire, sockets, dispatcher, delivery, log);
        server = own == null ? null : sockets.listen(own, chosen != null, transport::accept);

        disk = new RealDisk(directory, threads.stop, () -> !threads.loop.inEventLoop() || !hasBooted);
        threads.closeAtEnd(disk);
        incarnation = disk.countBoot(id);
    }

    /** The stop closes all connections, which is not a problem of the network. */
    private void logUnlessStopping(Level level, String line) {
        if (!threads.stop.isGiven()) {
            Threads.LOG.log(level, line);
        }
    }

    /** Boots the program on the event loop, and then accepts connections. */
    <B extends Booted> B boot(Program<B> program) throws Exception {
        B running = Objects.requireNonNull(program.boot(this), "the boot must not return null");
        hasBooted = true;
        delivery.start(running);
        if (server != null) {
            server.config().setAutoRead(true);
        }
        dispatcher.later(1, SECONDS, this::tick);
        watchDirectory();
        return running;
    }

    private void tick() {
        transport.tick();
        dispatcher.later(1, SECONDS, this::tick);
    }

    /** Stops even an idle process whose directory is lost, because another process could now start at that path. */
    private void watchDirectory() {
        dispatcher.later(
                1,
                SECONDS,
                () -> threads.work("the check of the directory", () -> {
                    disk.stopIfLost();
                    threads.post(this::watchDirectory);
                }));
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public Timer after(long delayNanos, Runnable action) {
        HostContract.checkTimer(delayNanos, action);
        checkOnLoop("set a timer");
        return new LoopTimer(delayNanos, action);
    }

    @Override
    public void send(int to, byte[] message, String label) {
        HostContract.checkMessage(message, label);
        checkOnLoop("send");
        if (!threads.stop.isGiven()) {
            transport.send(to, message);
        }
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public RandomGenerator draws(String label) {
        return new SplittableRandom(seeds.hashUnencodedChars(label).asLong());
    }

    @Override
    public boolean buggify(String point) {
        return false;
    }

    @Override
    public <J, R> Consumer<J> startActor(String name, BiConsumer<List<J>, Consumer<R>> batch, Consumer<R> onResult) {
        checkOnLoop("start an actor");
        HostContract.addActor(actors, name, batch, onResult);
        Actor<J, R> actor = new Actor<>(name, batch, onResult, threads, dispatcher, delivery, calls);
        return job -> {
            HostContract.checkJob(job);
            checkOnLoop("submit a job");
            actor.submit(job);
        };
    }

    @Override
    public Error halt(String reason) {
        Error halt = new Error(reason);
        threads.stop.fail("has halted: " + reason, halt); // the program may catch the error
        throw halt;
    }

    private void checkOnLoop(String action) {
        HostContract.checkOnLoop(threads.loop.inEventLoop(), id, action);
    }

    private final class LoopTimer implements Timer {
        private final Runnable action;

        /** Null once the timer is no longer pending. */
        private @Nullable Future<?> scheduled;

        LoopTimer(long delayNanos, Runnable action) {
            this.action = action;
            scheduled = threads.loop.schedule(() -> dispatcher.addDueTimer(this::ring), delayNanos, NANOSECONDS);
        }

        private void ring() {
            if (scheduled != null) {
                scheduled = null;
                action.run();
            }
        }

        @Override
        public void cancel() {
            checkOnLoop("cancel a timer");
            if (scheduled != null) {
                scheduled.cancel(false);
                scheduled = null;
            }
        }

        @Override
        public boolean isPending() {
            return scheduled != null;
        }
    }
}
