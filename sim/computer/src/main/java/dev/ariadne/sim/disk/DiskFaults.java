package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The faults that affect a disk's calls. Faults are declared in advance, and each call looks them up by its simulated
 * start time. This is necessary because the calling code may execute before the world's clock reaches that time.
 */
public final class DiskFaults {
    /** A time that is later than the end of any run, but small enough that arithmetic on it does not overflow. */
    private static final long FOREVER = 1L << 60;

    /** The metadata calls that give a file a name. */
    private static final List<String> FILE_CHANGES = List.of("create", "link", "rename", "symlink");

    private final World world;
    private final List<TimedDiskFault> windows = new ArrayList<>();
    private final List<Aim> aims = new ArrayList<>();

    /** The number of calls of each kind so far, indexed by the ordinal of the kind. */
    private final long[] calls = new long[DiskCall.values().length];

    /** An interval in which no fault window is open, so calls within it need no lookup. */
    private long quietFrom;

    private long quietUntil;

    private final Set<String> operations = new LinkedHashSet<>();
    private long errors;
    private boolean hasWritten;

    DiskFaults(World world) {
        this.world = world;
    }

    // Declaring faults.

    /** Fails the first {@code times} calls of a kind that start at or after {@code from} and before {@code until}. */
    public DiskFault fail(DiskCall call, long from, long until, int times) {
        return add(new TimedDiskFault.Counted(TimedDiskFault.Kind.FAIL, call, from, until, times));
    }

    /**
     * Makes calls that start in a window take {@code factor} times as long. If windows overlap, the largest factor
     * applies.
     */
    public DiskFault slow(long from, long until, int factor) {
        checkArgument(factor >= 1, "factor %s is less than 1", factor);
        return add(new TimedDiskFault.Slow(from, until, factor));
    }

    /** Adds a fixed time to each sync that starts in a window. Unlike {@link #slow}, this fault does not multiply the rare long syncs. */
    @Internal
    public DiskFault delaySyncs(long from, long until, long nanos) {
        checkArgument(nanos >= 0, "the delay must not be negative, but is %s ns", nanos);
        return add(new TimedDiskFault.SlowSync(from, until, nanos));
    }

    /** Blocks every call that starts in a window until the window ends. */
    public DiskFault stall(long from, long until) {
        return add(new TimedDiskFault.Stall(from, until));
    }

    /**
     * Limits the free space to {@code roomBytes} at the start of a window. Deletions and truncations free more space.
     */
    public DiskFault fill(long from, long until, long roomBytes) {
        checkArgument(roomBytes >= 0, "room of %s bytes", roomBytes);
        return add(new TimedDiskFault.Full(from, until, roomBytes));
    }

    /**
     * Makes the first {@code times} reads or writes in a window transfer only some of their bytes.
     *
     * @param thrown whether a write throws after the partial transfer, instead of returning the count
     */
    public DiskFault shorten(DiskCall call, long from, long until, int times, boolean thrown) {
        checkArgument(call == DiskCall.READ || call == DiskCall.WRITE, "a %s call transfers nothing", call);
        checkArgument(!thrown || call == DiskCall.WRITE, "a short read says so");
        TimedDiskFault.Kind kind = thrown ? TimedDiskFault.Kind.TEAR : TimedDiskFault.Kind.SHORTEN;
        return add(new TimedDiskFault.Counted(kind, call, from, until, times));
    }

    /**
     * Makes the first {@code times} eligible reads in a window return one sector from a wrong location. {@code Medium}
     * defines which sectors are eligible.
     */
    public DiskFault misdirectReads(long from, long until, int times) {
        TimedDiskFault window =
                new TimedDiskFault.Counted(TimedDiskFault.Kind.MISDIRECT, DiskCall.READ, from, until, times);
        window.startWith(from); // the fault is declared late, so earlier jobs may already have run
        return add(window);
    }

    private DiskFault add(TimedDiskFault window) {
        windows.add(window);
        quietUntil = 0;
        return window;
    }

    /**
     * Sets a trigger on the {@code count}-th call of a kind (of any kind if null) that starts at or after {@code from}.
     * The callback {@code at} receives the time that lies {@code perMille} thousandths of the call's duration after its
     * start. For values above 1000, that time is after the end of the call. An earlier crash cancels the trigger.
     */
    public void aim(@Nullable DiskCall call, long from, int count, int perMille, LongConsumer at) {
        checkArgument(count >= 1 && perMille >= 0, "no call is number %s, at %s thousandths", count, perMille);
        aims.add(new Aim(
                (kind, operation) -> call == null || kind == call,
                /* endsWithProcess= */ true,
                from,
                count,
                perMille,
                at));
    }

    /** Like {@link #aim}, for the first call of one of the {@link #operations}. A crash does not cancel this trigger, because that call can be rare. */
    @Internal
    public void aimAt(String operation, long from, int perMille, LongConsumer at) {
        aims.add(new Aim((kind, name) -> name.equals(operation), /* endsWithProcess= */ false, from, 1, perMille, at));
    }

    /** Returns the names of the calls so far, except for those that only read. Traces show the same names, such as "rename". */
    @Internal
    public List<String> operations() {
        return List.copyOf(operations);
    }

    /** Returns the number of calls of the given kind so far, counted in the same way as for {@link #aim}. */
    @SuppressWarnings("EnumOrdinal")
    public long calls(DiskCall call) {
        return calls[call.ordinal()];
    }

    /** Returns whether a process has created, renamed or written a file, or has opened one for writing. The test's own writes do not count. */
    @Internal
    public boolean hasWritten() {
        return hasWritten;
    }

    /** Returns the number of calls so far that a fault has made fail, or has given a short or wrong result. */
    @Internal
    public long errors() {
        return errors;
    }

    /** Cancels all faults and triggers. The faults still affect a job that has already begun. */
    public void clear() {
        windows.forEach(window -> window.clear(world.now()));
        aims.clear();
    }

    /** Makes the active faults permanent, and cancels all triggers and future faults. */
    public void freeze() {
        windows.removeIf(window -> !window.freeze(world.now(), FOREVER));
        quietUntil = 0;
        aims.clear();
    }

    /**
     * Returns whether {@link #freeze} has made a stall permanent. The stalled calls never complete, and only a crash
     * ends them.
     */
    public boolean isStalledForGood() {
        return windows.stream()
                .anyMatch(window -> window instanceof TimedDiskFault.Stall
                        && window.until() == FOREVER
                        && !window.isOver(world.now()));
    }

    /** Returns the time that {@link #delaySyncs} now adds to a sync, or nothing if a fault of another kind is active. */
    @Internal
    public OptionalLong syncDelay() {
        long now = world.now();
        long delay = 0;
        for (TimedDiskFault window : windows) {
            // A call that has stalled keeps its planned end, even if the fault is cancelled.
            if (window instanceof TimedDiskFault.Stall ? window.isOpen(now) : window.covers(now, now)) {
                if (!(window instanceof TimedDiskFault.SlowSync slow)) {
                    return OptionalLong.empty();
                }
                delay = Math.max(delay, slow.nanos);
            }
        }
        return OptionalLong.of(delay);
    }

    // Queries from disk calls.

    /** Returns true if no window is open at the given start time. False means only that one may be open. */
    boolean isQuiet(long start) {
        if (start >= quietFrom && start < quietUntil) {
            return true;
        }
        long next = Long.MAX_VALUE;
        for (TimedDiskFault window : windows) {
            if (window.isOpen(start)) {
                return false;
            }
            next = window.from() > start ? Math.min(next, window.from()) : next;
        }
        quietFrom = start;
        quietUntil = next;
        return true;
    }

    /** Returns a fault of the given kind that affects a call, or null. The caller must consume the fault. */
    TimedDiskFault.@Nullable Counted find(TimedDiskFault.Kind kind, DiskCall call, long start, long begun) {
        for (TimedDiskFault window : windows) {
            if (window instanceof TimedDiskFault.Counted counted
                    && counted.kind == kind
                    && counted.call == call
                    && counted.covers(start, begun)
                    && counted.isLeft()) {
                errors++;
                return counted;
            }
        }
        return null;
    }

    /** Returns the end time of a call that would take the given duration without faults. */
    long end(DiskCall call, long start, long begun, long nanos) {
        long factor = 1;
        long delay = 0;
        long earliest = 0;
        for (TimedDiskFault window : windows) {
            if (window instanceof TimedDiskFault.Slow slow && slow.covers(start, begun)) {
                slow.meet();
                factor = Math.max(factor, slow.factor);
            } else if (window instanceof TimedDiskFault.SlowSync slow
                    && call == DiskCall.SYNC
                    && slow.covers(start, begun)) {
                slow.meet();
                delay = Math.max(delay, slow.nanos);
            } else if (window instanceof TimedDiskFault.Stall stall && stall.covers(start, begun)) {
                stall.meet();
                earliest = Math.max(earliest, stall.until());
            }
        }
        return Math.max(start + nanos * factor + delay, earliest);
    }

    /** Returns the free space in bytes, if it is limited. The number of bytes in use is computed only in that case. */
    long room(long start, long begun, LongSupplier used) {
        long room = Long.MAX_VALUE;
        for (TimedDiskFault window : windows) {
            if (window instanceof TimedDiskFault.Full full && full.covers(start, begun)) {
                room = Math.min(room, full.room(start, used.getAsLong()));
            }
        }
        return room;
    }

    /** Counts a call that found the disk full. */
    void refused(long start, long begun) {
        for (TimedDiskFault window : windows) {
            if (window instanceof TimedDiskFault.Full full && full.covers(start, begun)) {
                full.meet();
                errors++;
            }
        }
    }

    /** Records an open for writing, which is the only call of a process that writes through a memory mapping. */
    void openedForWriting() {
        hasWritten = true;
    }

    /** Notifies the triggers that wait for this call. */
    @SuppressWarnings("EnumOrdinal")
    void hit(DiskCall call, String operation, long start, long end) {
        if (call != DiskCall.READ && !operation.equals("list") && !operation.equals("open")) {
            operations.add(operation);
        }
        calls[call.ordinal()]++;
        hasWritten |= call == DiskCall.WRITE || FILE_CHANGES.contains(operation);
        for (int i = 0; i < aims.size(); i++) {
            Aim aim = aims.get(i);
            if (aim.calls.test(call, operation) && start >= aim.from && --aim.left == 0) {
                aims.remove(i--);
                aim.at.accept(start + (long) ((end - start) * (aim.perMille / 1000.0)));
            }
        }
    }

    /**
     * Handles a crash: restores the faults that were consumed by calls after the time of the crash, and cancels the
     * triggers for this incarnation.
     */
    void crashedAt(long time) {
        windows.forEach(window -> window.undoFrom(time));
        windows.removeIf(window -> window.isOver(time));
        aims.removeIf(aim -> aim.endsWithProcess && aim.from <= time);
    }

    private static final class Aim {
        final BiPredicate<DiskCall, String> calls;
        final boolean endsWithProcess;
        final long from;
        final int perMille;
        final LongConsumer at;
        int left;

        Aim(
                BiPredicate<DiskCall, String> calls,
                boolean endsWithProcess,
                long from,
                int count,
                int perMille,
                LongConsumer at) {
            this.calls = calls;
            this.endsWithProcess = endsWithProcess;
            this.from = from;
            this.left = count;
            this.perMille = perMille;
            this.at = at;
        }
    }
}
