package dev.ariadne.sim.stack;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.process.SupervisorListener;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A test fixture with hosts 1 to 3, each with a network stack, and a network latency of 0.1 ms. */
final class StackRig implements SupervisorListener {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    final List<String> story = new ArrayList<>();
    final World world = new World(1, new Trace(story::add));
    final SimNetwork network = new SimNetwork(world);
    final Supervisor supervisor = new Supervisor(world, network, this);
    private final NetworkStack[] stacks = new NetworkStack[4];

    StackRig() {
        this(StackSettings.USUAL);
    }

    StackRig(StackSettings settings) {
        network.quality(LinkQuality.of(new Latency.Constant(100_000)));
        for (int id = 1; id <= 3; id++) {
            int at = id;
            supervisor.add(id, host -> stacks[at] = new NetworkStack(host, settings), DiskTiming.SSD);
            supervisor.start(id);
        }
        run(MILLI);
    }

    @Override
    public void failed(SimProcess process, Throwable cause) {
        throw new AssertionError(cause);
    }

    NetworkStack stack(int id) {
        return stacks[id];
    }

    void run(long nanos) {
        world.runUntil(world.now() + nanos);
    }

    /** Runs until the condition holds, and returns the elapsed time in nanoseconds. */
    long runUntil(BooleanSupplier condition, long atMostNanos) {
        long begun = world.now();
        if (world.runUntil(condition, begun + atMostNanos, Long.MAX_VALUE) != World.Stop.CONDITION) {
            throw new AssertionError("still not after " + atMostNanos + " ns");
        }
        return world.now() - begun;
    }

    void crash(int id) {
        supervisor.crash(id, Crash.PROCESS_KILL);
    }

    void restart(int id) {
        crash(id);
        supervisor.start(id);
        run(MILLI);
    }

    /** Connects host 1 to the given listener on port 80 of host 2, and returns the client and server ends. */
    TcpConnection[] connect(TcpListener listener) throws IOException {
        TcpConnection client = stack(1).connect(new HostPort(2, 80));
        run(MILLI);
        TcpConnection server = listener.accept();
        if (server == null || !client.finishConnect()) {
            throw new AssertionError("not connected");
        }
        return new TcpConnection[] {client, server};
    }

    TcpConnection[] connect() throws IOException {
        return connect(stack(2).bind(80).listen(50));
    }

    static int write(TcpConnection to, String text) throws IOException {
        return to.write(text.getBytes(StandardCharsets.UTF_8), 0, text.length());
    }

    /** Returns all available text, followed by {@code |} if the stream has ended. */
    static String read(TcpConnection from) throws IOException {
        StringBuilder text = new StringBuilder();
        byte[] some = new byte[1000];
        int count;
        while ((count = from.read(some, 0, some.length)) > 0) {
            text.append(new String(some, 0, count, StandardCharsets.UTF_8));
        }
        return count < 0 ? text + "|" : text.toString();
    }

    /** Returns the labels of the packets sent since the given line of the trace, in order. */
    List<String> sentSince(int line) {
        return story.subList(line, story.size()).stream()
                .filter(text -> text.contains("  send "))
                .map(text -> text.substring(text.indexOf("  send ") + 18).strip())
                .toList();
    }
}
