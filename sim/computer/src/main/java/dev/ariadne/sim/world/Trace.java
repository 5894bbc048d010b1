package dev.ariadne.sim.world;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Strings;
import dev.ariadne.sim.agent.probe.Probes;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The ordered record of a run. A trace always keeps a rolling hash, and a traced run also produces a line of text for
 * each record. Two runs with the same hash did the same things at the same times.
 *
 * <p>Records describe the actions of processes and the world, not the workings of the event queue, so refactoring the
 * simulator does not change the hash.
 */
public final class Trace {
    private static final int RECORD_HASHES_MAX = 1 << 26;

    private final @Nullable Consumer<String> sink;

    /** Keeps every record with its cause; null unless the caller requested a chronicle. */
    private final @Nullable Chronicle chronicle;

    /** The range of record numbers that are reported, with an exclusive end. */
    private final long toldFrom;

    private final long toldTo;

    /** See {@link #tellsDetails}. */
    private final boolean isDetailed;

    /** The number of records between two checkpoints of the hash, or 0 for no checkpoints. */
    private final int checkpointEvery;

    private long nextCheckpoint;

    /** The hash after each multiple of {@link #checkpointEvery} records, followed by spare capacity. */
    private long[] checkpoints = new long[0];

    private int checkpointCount;
    private long hash;
    private long records;
    private @Nullable HoldProbe probe;
    private Probes probes = Probes.NONE;
    private int omittedScriptedFault;
    private @Nullable KeptData keptData;
    private boolean keepsTimeouts;
    private boolean keepsSteps;
    private boolean keepsAllSteps;
    private boolean isOutline;

    /** The decoders of the servers' protocols, by machine and port. */
    private final Map<List<Integer>, Supplier<ProtocolDecoder>> protocols = new LinkedHashMap<>();

    /** The lowest byte of the hash after each record; null unless the trace {@linkplain #withRecordHashes keeps them}. */
    private byte @Nullable [] recordHashes;

    /** Creates a trace that keeps only the hash. */
    public Trace() {
        this(null, null, 0, 0, 0, false);
    }

    /** Creates a trace that also passes each record to a sink as a line. */
    public Trace(Consumer<String> sink) {
        this(sink, null, 0, Long.MAX_VALUE, 0, false);
    }

    /** Creates a trace that also keeps its events and activities in a chronicle. */
    @Internal
    public Trace(Chronicle chronicle) {
        this(null, chronicle, 0, Long.MAX_VALUE, 0, false);
    }

    /** Creates a trace with both a sink and a chronicle. */
    @Internal
    public Trace(Consumer<String> sink, Chronicle chronicle) {
        this(sink, chronicle, 0, Long.MAX_VALUE, 0, false);
    }

    private Trace(
            @Nullable Consumer<String> sink,
            @Nullable Chronicle chronicle,
            long toldFrom,
            long toldTo,
            int checkpointEvery,
            boolean isDetailed) {
        this.sink = sink;
        this.chronicle = chronicle;
        this.toldFrom = toldFrom;
        this.toldTo = toldTo;
        this.checkpointEvery = checkpointEvery;
        this.isDetailed = isDetailed;
        nextCheckpoint = checkpointEvery == 0 ? Long.MAX_VALUE : checkpointEvery;
    }

    /** Returns a trace that also keeps the hash after each multiple of the given number of records. */
    public static Trace withCheckpoints(int every) {
        checkArgument(every > 0, "checkpoints every %s records", every);
        return new Trace(null, null, 0, 0, every, false);
    }

    /**
     * Returns a trace that keeps checkpoints and reports only a range of its records, including marks. It is used to find out how two runs
     * differ. The sink can get the number of the current record from {@link #records}, and the current hash from {@link #hash}.
     *
     * @param from the number of the first reported record, counted from 1
     * @param to the number of the first record that is no longer reported
     * @param isDetailed whether the trace {@linkplain #tellsDetails reports details}
     */
    public static Trace excerpt(int every, long from, long to, boolean isDetailed, Consumer<String> sink) {
        checkArgument(every > 0 && from <= to, "records from %s to %s, checkpoints every %s", from, to, every);
        return new Trace(sink, null, from - 1, to - 1, every, isDetailed);
    }

    /** Makes the run record its programs' timeouts, and returns this trace. The hash does not change. */
    @Internal
    public Trace withTimeouts() {
        keepsTimeouts = true;
        return this;
    }

    @Internal
    public boolean keepsTimeouts() {
        return keepsTimeouts;
    }

    /** Makes the run record its programs' sends and disk calls, and returns this trace. The hash does not change. */
    @Internal
    public Trace withSteps() {
        keepsSteps = true;
        return this;
    }

    @Internal
    public boolean keepsSteps() {
        return keepsSteps;
    }

    /** Makes the run also record the steps at which no fault can begin. */
    @Internal
    public Trace withAllSteps() {
        keepsAllSteps = true;
        return this;
    }

    @Internal
    public boolean keepsAllSteps() {
        return keepsAllSteps;
    }

    /**
     * Makes the chronicle omit its most expensive parts, and returns this trace. It then lacks the source lines of sends, receipts and file
     * operations, the places of locks, and the order of the executed lines.
     */
    @Internal
    public Trace asOutline() {
        isOutline = true;
        return this;
    }

    @Internal
    public boolean isOutline() {
        return isOutline;
    }

    /** Makes the run fill a probe, and returns this trace. The hash does not change. */
    @Internal
    public Trace withProbe(HoldProbe filled) {
        probe = filled;
        return this;
    }

    @Internal
    public @Nullable HoldProbe probe() {
        return probe;
    }

    /** Makes the run add probes to the code of its programs, and returns this trace. The hash does not change. */
    @Internal
    public Trace withProbes(Probes added) {
        probes = added;
        return this;
    }

    @Internal
    public Probes probes() {
        return probes;
    }

    /** Makes the run omit the scripted fault with the given number, counted from 1, and returns this trace. */
    @Internal
    public Trace omittingScriptedFault(int number) {
        omittedScriptedFault = number;
        return this;
    }

    /** Returns the number of the scripted fault that the run omits, or 0. */
    @Internal
    public int omittedScriptedFault() {
        return omittedScriptedFault;
    }

    /** Makes the crashes of a run with a chronicle spare some data, and returns this trace. */
    @Internal
    public Trace keeping(KeptData data) {
        keptData = data;
        return this;
    }

    @Internal
    public @Nullable KeptData keptData() {
        return keptData;
    }

    /** Makes the trace keep one byte for each record, and returns this trace. The bytes show where a run that cannot be repeated differs from another. */
    @Internal
    public Trace withRecordHashes() {
        recordHashes = new byte[1_024];
        return this;
    }

    /** Returns the lowest byte of {@link #hash} after each record, or no bytes if the trace does not keep them. */
    @Internal
    public byte[] recordHashes() {
        return recordHashes == null
                ? new byte[0]
                : Arrays.copyOf(recordHashes, (int) Math.min(records, recordHashes.length));
    }

    /** Returns whether the current record goes to a sink or a chronicle. If it does not, the caller need not build the record's text. */
    public boolean isTold() {
        return (sink != null || chronicle != null) && records >= toldFrom && records < toldTo;
    }

    /**
     * Records an event.
     *
     * @param subject the process that acted
     * @param object the process that was affected, or the subject again
     * @param digest summarizes all further fields; it is part of the hash, but not of the line
     * @param label is hashed through {@link String#hashCode}, which the language specifies
     */
    public void record(long time, String kind, long subject, long object, long digest, String label) {
        record(time, kind, subject, object, digest, label, null);
    }

    @Internal
    public void record(long time, EventKind kind, long subject, long object, long digest, String label) {
        record(time, kind.label(), subject, object, digest, label, null);
    }

    /** Records that a process starts, pauses, resumes or ends. */
    @Internal
    public void recordLifecycle(long time, EventKind kind, long process, long digest, Event.Lifecycle value) {
        record(time, kind.label(), process, process, digest, "#" + value.incarnation() + " " + value.reason(), value);
    }

    /** Records an event of the whole run. The readers of the chronicle get the value that the label describes as {@link Event#value}. */
    @Internal
    public void recordValue(long time, String kind, String label, Object value) {
        record(time, kind, 0, 0, 0, label, value);
    }

    private void record(
            long time, String kind, long subject, long object, long digest, String label, @Nullable Object value) {
        boolean told = isTold();
        fold(time, kind, subject, object, digest);
        fold(label.hashCode());
        recorded();
        if (told) {
            write(time, kind, subject, object, label, value);
        }
    }

    /** Like {@link #record}, but the text is not hashed, so it may differ between traced and untraced runs. */
    public void recordUnhashed(long time, String kind, long subject, long object, long digest, String text) {
        boolean told = isTold();
        fold(time, kind, subject, object, digest);
        recorded();
        if (told) {
            write(time, kind, subject, object, text, null);
        }
    }

    /** Records a frequent event. Only a trace that {@link #excerpt} created reports such an event as a line. */
    public void mark(long time, String kind, long subject) {
        boolean told = checkpointEvery > 0 && isTold();
        fold(time, kind, subject, subject, 0);
        recorded();
        if (told) {
            write(time, kind, subject, subject, "", null);
        }
        if (chronicle != null) {
            chronicle.mark(time, kind, subject);
        }
    }

    /**
     * Returns whether callers should {@link #tell} unhashed details: each scheduling point, random number and reading of a clock. The first
     * detail in which two runs differ shows where they diverge.
     */
    public boolean tellsDetails() {
        return isDetailed && isTold();
    }

    /** Reports a line that is not hashed, such as a detail whose digest is part of the next record. */
    public void tell(long time, String kind, long subject, long object, String text) {
        if (isTold()) {
            write(time, kind, subject, object, text, null);
        }
    }

    @Internal
    public void tell(long time, EventKind kind, long subject, long object, String text) {
        tell(time, kind.label(), subject, object, text);
    }

    /** Reports the failure of the run, which is not hashed. The subject is zero unless the check concerns one process. */
    @Internal
    public void tellViolation(long time, long subject, String check, String detail) {
        if (isTold()) {
            Event.FailedCheck value = new Event.FailedCheck(check, detail);
            write(time, EventKind.VIOLATION.label(), subject, subject, check + ": " + detail, value);
        }
    }

    /** Returns whether the trace has a {@link Chronicle}, which keeps {@link Activity activities}. */
    public boolean keepsActivities() {
        return chronicle != null;
    }

    /** Passes each later event of the chronicle to a watcher, which may add activities. Has no effect without a chronicle. */
    @Internal
    public void watch(Consumer<Event> watcher) {
        if (chronicle != null) {
            chronicle.watch(watcher);
        }
    }

    /** Adds an activity to the chronicle, if there is one, without changing the hash. Returns its number, or else 0. See {@link Activity} for the parameters. */
    @Internal
    public int add(
            long time,
            int machine,
            Origin origin,
            Activity.Kind kind,
            String target,
            int peer,
            long id,
            long position,
            long bytes,
            String text) {
        if (chronicle == null) {
            return 0;
        }
        int number = chronicle.activities().size() + 1;
        Activity activity = new Activity(number, time, machine, origin, kind, target, peer, id, position, bytes, text);
        chronicle.add(activity);
        if (sink != null && kind != Activity.Kind.LOG) { // a log line is already in the trace as a record
            String where = origin.equals(Origin.NONE) ? "" : "  at " + origin;
            print(time, "program", machine, machine, activity.description() + where);
        }
        return number;
    }

    /** Returns the number of the event that causes the current activity, for {@link #continueFrom}; zero without a chronicle. */
    public int cause() {
        return chronicle == null ? 0 : chronicle.cause();
    }

    /** Sets the cause of the following events, for example when a thread resumes after an earlier event has woken it. */
    public void continueFrom(int cause) {
        if (chronicle != null) {
            chronicle.continueFrom(cause);
        }
    }

    /** Registers the decoders for the connections to a machine and port. They describe the activities in a chronicle, and detect commits for the sweep. */
    @Internal
    public void decode(int machine, int port, Supplier<ProtocolDecoder> decoders) {
        protocols.put(List.of(machine, port), decoders);
        if (chronicle != null) {
            chronicle.decodedServers.add(List.of(machine, port));
        }
    }

    /** Returns a decoder for one end of a new connection to a machine's port, or null if the protocol is unknown or the run needs none. */
    @Internal
    public @Nullable ProtocolDecoder newDecoder(int machine, int port) {
        Supplier<ProtocolDecoder> decoders =
                chronicle != null || keepsSteps ? protocols.get(List.of(machine, port)) : null;
        return decoders == null ? null : decoders.get();
    }

    /** Adds an object for the readers of the chronicle, such as an analysis of the run. Has no effect without a chronicle. */
    @Internal
    public void attach(Object attachment) {
        if (chronicle != null) {
            chronicle.attachments.add(attachment);
        }
    }

    /** Gives a process a name for readers of the chronicle. */
    public void name(long number, String name) {
        if (chronicle != null) {
            chronicle.name(number, name);
        }
    }

    @Internal
    public @Nullable Chronicle chronicle() {
        return chronicle;
    }

    private void write(long time, String kind, long subject, long object, String text, @Nullable Object value) {
        print(time, kind, subject, object, text);
        if (chronicle != null) {
            chronicle.tell(time, kind, subject, object, text, value);
        }
    }

    private void print(long time, String kind, long subject, long object, String text) {
        if (sink != null) {
            sink.accept(line(time, kind, subject, object, text));
        }
    }

    private static String line(long time, String kind, long subject, long object, String text) {
        String who = subject == object ? Long.toString(subject) : subject + ">" + object;
        // String.format is too slow for this.
        return time / 1_000_000 + "." + Strings.padStart(Long.toString(time % 1_000_000), 6, '0') + " ms  "
                + Strings.padEnd(kind, 9, ' ') + " " + Strings.padEnd(who, 5, ' ') + " " + text;
    }

    /** The hash over all records so far. */
    public long hash() {
        return Mixer.mix(hash ^ records);
    }

    /** The hash as sixteen hexadecimal digits. */
    public String hashText() {
        return String.format(Locale.ROOT, "%016x", hash());
    }

    public long records() {
        return records;
    }

    /** The hashes at the checkpoints so far. */
    public long[] checkpoints() {
        return Arrays.copyOf(checkpoints, checkpointCount);
    }

    private void recorded() {
        if (++records == nextCheckpoint) {
            if (checkpointCount == checkpoints.length) {
                checkpoints = Arrays.copyOf(checkpoints, 2 * checkpointCount + 16);
            }
            checkpoints[checkpointCount++] = hash();
            nextCheckpoint += checkpointEvery;
        }
        if (recordHashes != null && records <= RECORD_HASHES_MAX) {
            if (records > recordHashes.length) {
                recordHashes = Arrays.copyOf(recordHashes, 2 * recordHashes.length);
            }
            recordHashes[(int) records - 1] = (byte) hash();
        }
    }

    private void fold(long time, String kind, long subject, long object, long digest) {
        fold(time);
        fold(kind.hashCode());
        fold((subject << 32) ^ object);
        fold(digest);
    }

    private void fold(long value) {
        hash = Mixer.fold(hash, value);
    }
}
