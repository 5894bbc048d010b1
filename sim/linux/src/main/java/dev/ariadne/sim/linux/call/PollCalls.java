package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.TimeFormat;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Descriptors;
import dev.ariadne.sim.linux.file.Epoll;
import dev.ariadne.sim.linux.file.NamedFile;
import dev.ariadne.sim.linux.process.SignalFile;
import dev.ariadne.sim.linux.time.Clock;
import dev.ariadne.sim.linux.time.WaitQueue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system calls that wait for any of several descriptors. */
final class PollCalls {
    private static final int INVALID = 32;
    private static final int ALWAYS = Description.ERROR | Description.HANG_UP;

    // A struct pollfd starts with the descriptor.
    private static final int POLL_BYTES = 8;
    private static final int POLL_WANTED = 4;
    private static final int POLL_RESULT = 6;

    private static final int EPOLL_CTL_ADD = 1;
    private static final int EPOLL_CTL_DEL = 2;
    private static final int EPOLL_CTL_MOD = 3;

    /** The events that make a descriptor ready in each of the three sets of {@code select}. */
    private static final int[] SELECTED = {Description.IN | ALWAYS, Description.OUT | Description.ERROR, 0};

    private PollCalls() {}

    static void addTo(SyscallTable table) {
        table.add(
                "poll", (call, array, count, millis) -> poll(call, array, count.integer(), afterMillis(call, millis)));
        table.add("ppoll", (call, array, count, timeout, mask) -> {
            useMask(call, mask);
            return withTimeout(
                    call, timeout, TimeFormat.TIMESPEC, deadline -> poll(call, array, count.integer(), deadline));
        });
        table.add(
                "select",
                (call, count, readers, writers, others, timeout) -> withTimeout(
                        call,
                        timeout,
                        TimeFormat.TIMEVAL,
                        deadline -> select(call, count.integer(), List.of(readers, writers, others), deadline)));
        table.add("pselect6", (call, count, readers, writers, others, timeout, maskAndSize) -> {
            useMask(call, maskAndSize.isNull() ? maskAndSize : call.of(maskAndSize.readLong()));
            return withTimeout(
                    call,
                    timeout,
                    TimeFormat.TIMESPEC,
                    deadline -> select(call, count.integer(), List.of(readers, writers, others), deadline));
        });
        table.add("epoll_create", (call, size) -> {
            Errno.EINVAL.unless(size.integer() > 0);
            return call.install(new Epoll(), 0);
        });
        table.add("epoll_create1", (call, flags) -> call.install(new Epoll(), flags.flags(OpenFlags.O_CLOEXEC)));
        table.add("epoll_ctl", PollCalls::controlEpoll);
        table.add(
                "epoll_wait",
                (call, set, events, most, millis) ->
                        awaitEpoll(call, set, events, most.integer(), afterMillis(call, millis)));
        table.add("epoll_pwait", (call, set, events, most, millis, mask) -> {
            useMask(call, mask);
            return awaitEpoll(call, set, events, most.integer(), afterMillis(call, millis));
        });
        table.add("epoll_pwait2", (call, set, events, most, timeout, mask) -> {
            useMask(call, mask);
            return awaitEpoll(
                    call, set, events, most.integer(), call.kernel.clock.after(timeout.timeout(TimeFormat.TIMESPEC)));
        });
    }

    private static long afterMillis(Call call, Argument millis) {
        return millis.integer() < 0 ? Clock.NEVER : call.kernel.clock.after(1_000_000L * millis.integer());
    }

    private static void useMask(Call call, Argument mask) throws IOException {
        if (!mask.isNull()) {
            call.task.temporaryMask = mask.readLong();
        }
    }

    private interface Wait {
        long until(long deadline) throws IOException;
    }

    /** Runs a wait, and replaces its timeout by the remaining time. */
    private static long withTimeout(Call call, Argument timeout, TimeFormat format, Wait wait) throws IOException {
        Clock clock = call.kernel.clock;
        long deadline = clock.after(timeout.timeout(format));
        long result;
        try {
            result = wait.until(deadline);
        } catch (Errno.Failure failure) {
            result = -failure.errno.number;
        }
        return timeout.storeUnlessNull(format.encode(Math.max(0, deadline - clock.now()))) + result;
    }

    private static long controlEpoll(Call call, Argument set, Argument operation, Argument descriptor, Argument event)
            throws IOException {
        Description file = descriptor.file();
        Errno.EPERM.unless(!(file instanceof NamedFile));
        Epoll epoll = set.file(Epoll.class, Errno.EINVAL);
        Errno.EINVAL.unless(file != epoll);
        switch (operation.integer()) {
            case EPOLL_CTL_ADD -> epoll.add(descriptor.integer(), file, event.read(Epoll.EVENT_BYTES));
            case EPOLL_CTL_MOD -> epoll.modify(descriptor.integer(), file, event.read(Epoll.EVENT_BYTES));
            case EPOLL_CTL_DEL -> epoll.remove(descriptor.integer(), file);
            default -> throw Errno.EINVAL.failure();
        }
        return 0;
    }

    private static long awaitEpoll(Call call, Argument set, Argument events, int most, long deadline)
            throws IOException {
        Epoll epoll = set.file(Epoll.class, Errno.EINVAL);
        Errno.EINVAL.unless(most > 0);
        if (call.process.tap != null && epoll.events() == 0 && deadline > call.kernel.clock.now()) {
            call.process.tap.waits();
        }
        call.task.await(() -> epoll.events() != 0, deadline, Errno.EINTR, List.of(epoll.changes));
        return events.storeFilled(epoll.collect(most)) / Epoll.EVENT_BYTES;
    }

    /** A descriptor that a call waits for. The file is null if the descriptor is not open. */
    private record Watch(int index, @Nullable Description file, int wanted) {
        int events() {
            return file == null || file.isClosed() || file.has(OpenFlags.O_PATH)
                    ? INVALID
                    : Description.withSynonyms(file.events()) & wanted;
        }
    }

    /** Returns the watches that have events when the wait ends. */
    private static List<Watch> await(Call call, List<Watch> watches, long deadline) throws IOException {
        List<WaitQueue> queues = new ArrayList<>();
        for (Watch watch : watches) {
            if (watch.file != null) {
                queues.add(watch.file.changes);
            }
            if (watch.file instanceof SignalFile signals) {
                signals.useFrom(call.task);
            }
        }
        call.task.await(() -> watches.stream().anyMatch(watch -> watch.events() != 0), deadline, Errno.EINTR, queues);
        return watches.stream().filter(watch -> watch.events() != 0).toList();
    }

    private static long poll(Call call, Argument address, int count, long deadline) throws IOException {
        Errno.EINVAL.unless(count >= 0 && count <= call.process.descriptors.limit);
        ByteBuffer array = address.read((long) POLL_BYTES * count);
        List<Watch> watches = new ArrayList<>();
        for (int at = 0; at < array.capacity(); at += POLL_BYTES) {
            array.putShort(at + POLL_RESULT, (short) 0);
            if (array.getInt(at) >= 0) {
                watches.add(new Watch(
                        at,
                        call.process.descriptors.find(array.getInt(at)),
                        array.getShort(at + POLL_WANTED) | ALWAYS));
            }
        }
        List<Watch> ready = await(call, watches, deadline);
        ready.forEach(watch -> array.putShort(watch.index + POLL_RESULT, (short) watch.events()));
        return address.store(array) + ready.size();
    }

    private static long select(Call call, int count, List<Argument> sets, long deadline) throws IOException {
        Errno.EINVAL.unless(count >= 0 && count <= Descriptors.MAX);
        int bytes = (count + 63) / 64 * 8;
        List<Watch> watches = new ArrayList<>();
        for (int set = 0; set < SELECTED.length; set++) {
            BitSet bits = sets.get(set).isNull()
                    ? new BitSet()
                    : BitSet.valueOf(sets.get(set).read(bytes));
            for (int number = bits.nextSetBit(0); number >= 0 && number < count; number = bits.nextSetBit(number + 1)) {
                watches.add(new Watch(set * count + number, call.process.descriptors.get(number), SELECTED[set]));
            }
        }
        List<Watch> ready = await(call, watches, deadline);
        byte[][] results = new byte[SELECTED.length][bytes];
        for (Watch watch : ready) {
            int number = watch.index % count;
            results[watch.index / count][number / 8] |= (byte) (1 << number % 8);
        }
        for (int set = 0; set < results.length; set++) {
            sets.get(set).storeUnlessNull(ByteBuffer.wrap(results[set]));
        }
        return ready.size();
    }
}
