package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Category;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains data and directory entries that a power loss discarded, and buffered data that was lost when its process ended. A loss can matter only if
 * the program or the test later accesses the file. This rules out most log files and temporary files.
 */
final class FileLosses {
    /** Bounds the work for a long run. Of the losses that the program or the test noticed, only this many of the latest are examined. */
    private static final int EXAMINED_MAX = 200;

    /** Bounds the number of lost writes that are compared with the failure's message. */
    private static final int QUOTED_WRITES_MAX = 200;

    /** A process that dies this soon after it has looked at a file is assumed to have died of that file. */
    private static final long REACTION_NANOS = 50_000_000;

    /** Matches a file name that a message could also contain as an ordinary word. */
    private static final Pattern WORD = Pattern.compile("[a-z]+");

    private static final Pattern LOG_LINE = Pattern.compile("\\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR)\\b");

    private static final Pattern LOGGER = Pattern.compile(
            "java\\.util\\.logging\\.|ch\\.qos\\.logback\\.|org\\.(apache\\.(logging|log4j|juli)|slf4j|tinylog)\\.");

    private static final int OTHER_FILES_MAX = 3;

    private final RunQueries run;
    private final Activity loss;
    private final String path;
    private final FileHistory history;
    private final CauseBuilder builder = new CauseBuilder();

    /** Whether the program has relied on the data, and has later noticed its loss. */
    private boolean isPlausible;

    private FileLosses(RunQueries run, Activity loss, List<Activity> earlier) {
        this.run = run;
        this.loss = loss;
        path = loss.target();
        history = new FileHistory(loss, earlier);
    }

    static List<Cause> find(RunQueries run) {
        List<Activity> ofFiles = run.activities().stream()
                .filter(activity -> activity.kind().category() == Category.FILE)
                .toList();
        List<Activity> looks = ofFiles.stream()
                .filter(activity -> activity.kind() == Kind.READ || activity.kind() == Kind.STAT)
                .toList();
        List<Cause> found = new ArrayList<>();
        int examined = 0;
        for (int i = ofFiles.size() - 1; i >= 0 && examined < EXAMINED_MAX; i--) {
            Activity loss = ofFiles.get(i);
            if (!isLoss(loss)) {
                continue;
            }
            Activity look = firstLook(loss, looks);
            if (look != null || !inspections(run, loss).isEmpty() || isNamedInFailure(run, loss)) {
                examined++;
                List<Activity> earlier = ofFiles.subList(0, i).stream()
                        .filter(activity -> activity.machine() == loss.machine())
                        .toList();
                FileLosses analysis = new FileLosses(run, loss, earlier);
                analysis.explain(look)
                        .filter(cause -> analysis.isPlausible || cause.concernsFailure())
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    static boolean isLoss(Activity activity) {
        Kind kind = activity.kind();
        return kind == Kind.LOST_DATA || kind == Kind.LOST_NAME || kind == Kind.LOST_BUFFER;
    }

    // The following methods find out whether the program or the test noticed the loss.

    /**
     * Returns the program's first read of the file after the loss. If there is none, returns its first access to the file's attributes or directory.
     */
    private static @Nullable Activity firstLook(Activity loss, List<Activity> looks) {
        Activity glance = null;
        for (Activity look : looks) {
            if (look.number() > loss.number() && look.machine() == loss.machine() && reveals(look.target(), loss)) {
                if (look.kind() == Kind.READ && look.target().equals(loss.target())) {
                    return look;
                }
                glance = glance == null ? look : glance;
            }
        }
        return glance;
    }

    private static boolean reveals(String examined, Activity loss) {
        return FileHistory.isAtOrUnder(examined, loss.target())
                || (loss.kind() == Kind.LOST_NAME && examined.equals(FileHistory.directoryOf(loss.target())));
    }

    /** Returns the paths that the test accessed after the loss and through which it could observe the loss. */
    private static List<String> inspections(RunQueries run, Activity loss) {
        return run.disruptions.since(loss.time(), loss.machine(), EventKind.INSPECT).stream()
                .map(inspection -> FileHistory.nameOf(inspection.text()))
                .filter(examined -> reveals(examined, loss))
                .toList();
    }

    private static boolean isNamedInFailure(RunQueries run, Activity loss) {
        String name = loss.target().substring(loss.target().lastIndexOf('/') + 1);
        return run.failureContains(WORD.matcher(name).matches() ? "/" + name : name);
    }

    // Describing the loss.

    private Optional<Cause> explain(@Nullable Activity look) {
        if (loss.kind() == Kind.LOST_BUFFER) {
            return buffer(look);
        }
        Activity naming = history.naming;
        if (loss.kind() == Kind.LOST_DATA) {
            return data(look);
        } else if (naming == null
                || isDirectoryLost()
                || loss.text().equals(Activity.REAPPEARED) != (naming.kind() == Kind.DELETE)) {
            return Optional.empty(); // a side effect of another loss, such as the old name of a lost rename
        } else if (naming.kind() == Kind.CREATE && loss.bytes() > 0 && hasUnsyncedData()) {
            return data(look);
        }
        return Optional.of(entry(naming, look));
    }

    private boolean hasUnsyncedData() {
        return !history.unsynced.isEmpty() || (history.mapping != null && history.lastSync == null);
    }

    /** Returns the activities that the same power loss recorded before and after this one. */
    private Stream<Activity> simultaneous() {
        return Stream.concat(
                run.beforeOnMachine(loss).takeWhile(other -> other.time() == loss.time()),
                run.afterOnMachine(loss).takeWhile(other -> other.time() == loss.time()));
    }

    private boolean isDirectoryLost() {
        return simultaneous()
                .anyMatch(other ->
                        other.kind() == Kind.LOST_NAME && other.target().equals(FileHistory.directoryOf(path)));
    }

    private String powerLoss() {
        return "Power loss on " + run.name(loss.machine()) + " at " + Quantities.seconds(loss.time());
    }

    private Optional<Cause> data(@Nullable Activity look) {
        List<Activity> lost = history.unsynced.stream()
                .filter(write -> write.position() + write.bytes() > loss.position())
                .toList();
        Activity last = lost.isEmpty() ? history.mapping : lost.get(lost.size() - 1);
        if (last == null) {
            return Optional.empty();
        }
        Activity sync = history.lastSync;
        String synced = sync == null
                ? "the file was never synced"
                : "the file was last synced at " + Quantities.seconds(sync.time()) + ", at "
                        + sync.origin().line()
                        + (last.time() <= sync.time() && last.number() > sync.number()
                                ? ", but that sync began before this write"
                                : "");
        String written = lost.isEmpty() ? "written through a memory mapping created at " : "last written at ";
        String entry = loss.kind() == Kind.LOST_NAME ? "; its directory entry was lost as well" : "";
        builder.detail(written + CauseBuilder.where(last) + "; " + synced + entry, last);

        Optional<Activity> rename = history.prematureRename();
        rename.ifPresent(move -> builder.detail(
                "renamed from " + move.target() + " at " + CauseBuilder.where(move)
                        + ", without a sync of the file before it",
                move));
        String excerpt = loss.kind() == Kind.LOST_DATA
                ? loss.text()
                : lost.isEmpty() ? "" : lost.get(0).text();
        addExcerpt(excerpt, lost);
        Activity first = lost.isEmpty() ? (sync != null && sync.number() > last.number() ? sync : last) : lost.get(0);
        boolean isSyncDue = history.syncInFlight != null || loss.time() - first.time() <= history.longestSyncDelay;
        addConsequences(rename.orElse(first), isSyncDue && rename.isEmpty(), look);

        boolean isEmpty = simultaneous().anyMatch(other -> other.kind() == Kind.LEFT_EMPTY && other.id() == loss.id());
        String bytes = Quantities.count(loss.bytes(), "byte");
        String summary = rename.isPresent()
                ? " left " + path + (isEmpty ? " empty" : " without " + bytes)
                        + ": the file was renamed before its data was synced."
                : " discarded " + bytes + " of " + path + " that " + (loss.bytes() == 1 ? "was" : "were")
                        + " never synced.";
        return Optional.of(builder.cause(
                rename.isPresent() ? Cause.Kind.UNSYNCED_RENAME : Cause.Kind.UNSYNCED_DATA,
                loss,
                powerLoss() + summary));
    }

    private Cause entry(Activity naming, @Nullable Activity look) {
        boolean isRename = naming.kind() == Kind.RENAME;
        boolean isCreation = naming.kind() == Kind.CREATE;
        String directory = path.startsWith("/") ? path.substring(0, path.lastIndexOf('/')) : "/";
        builder.detail(
                (isRename ? "renamed" : isCreation ? "created" : "deleted") + " at " + CauseBuilder.where(naming)
                        + "; the directory " + directory
                        + (history.syncsDirectory ? " was not synced after that" : " was never synced"),
                naming);
        Activity write = history.lastWrite;
        if (isRename && write != null && !history.unsynced.isEmpty()) {
            String line = write.origin().line();
            String place = line.isEmpty() ? "" : ", last written at " + line + ",";
            builder.detail("the file's data" + place + " was not synced either", write);
        }
        builder.detail("afterwards, " + path
                + (loss.text().equals(Activity.MISSING)
                        ? " did not exist"
                        : loss.text().equals(Activity.REVERTED) ? " had older contents" : " existed again"));
        builder.concernsFailureIf(write != null && run.failureQuotes(write.text()));
        addConsequences(naming, history.syncInFlight != null, look);
        String change = isRename
                ? "rename of " + naming.target() + " to " + path
                : (isCreation ? "creation of " : "deletion of ") + path;
        Cause.Kind kind = isRename
                ? Cause.Kind.UNSYNCED_RENAME
                : isCreation ? Cause.Kind.UNSYNCED_CREATION : Cause.Kind.UNSYNCED_DELETION;
        return builder.cause(
                kind, loss, powerLoss() + " undid the " + change + ", because its directory was not synced.");
    }

    private Optional<Cause> buffer(@Nullable Activity look) {
        Event end = run.disruptions.since(loss.time(), loss.machine(), EventKind.CRASH, EventKind.HALT).stream()
                .findFirst()
                .orElse(null);
        if (end == null) {
            return Optional.empty(); // the process ended only because the run did
        }
        long start = run.disruptions.startBefore(loss);
        Activity flush = history.lastWrite != null && history.lastWrite.time() > start ? history.lastWrite : null;
        builder.detail("the buffer was created at " + CauseBuilder.where(loss) + "; "
                + (flush == null
                        ? "it was never flushed"
                        : "it was last flushed at " + Quantities.seconds(flush.time()) + ", at "
                                + flush.origin().line()));
        addExcerpt(loss.text(), List.of());
        Activity since = flush != null
                ? flush
                : run.beforeOnMachine(loss)
                        .takeWhile(activity -> activity.time() > start)
                        .reduce(loss, (later, earlier) -> earlier);
        addConsequences(since, history.isWriteInFlight, look);
        String how = end.isPowerLoss() ? " lost power" : end.is(EventKind.HALT) ? " exited" : " was killed";
        return Optional.of(builder.cause(
                Cause.Kind.UNFLUSHED_BUFFER,
                loss,
                "The process on " + run.name(loss.machine()) + how + " at " + Quantities.seconds(loss.time()) + " with "
                        + Quantities.count(loss.bytes(), "byte") + " for " + path + " still in an unflushed buffer."));
    }

    // The following methods collect evidence that the loss caused the failure.

    private void addExcerpt(String excerpt, List<Activity> lostWrites) {
        builder.concernsFailureIf(run.failureQuotes(excerpt)
                || lostWrites.stream().limit(QUOTED_WRITES_MAX).anyMatch(write -> run.failureQuotes(write.text())));
        if (!excerpt.isEmpty() && !Excerpts.isBinary(excerpt)) {
            builder.detail("the lost data begins with " + Excerpts.quote(excerpt));
        }
    }

    /**
     * @param first the first operation that was lost
     * @param wasAboutToBeSaved whether the program would soon have synced or flushed the data, in which case the loss
     *     is probably not a bug
     */
    private void addConsequences(Activity first, boolean wasAboutToBeSaved, @Nullable Activity look) {
        List<Activity> responses = run.after(first)
                .takeWhile(next -> next.number() < loss.number())
                .filter(next -> next.machine() == loss.machine()
                        && next.kind() == Kind.RESPONSE
                        && next.peer() != loss.machine())
                .toList();
        Optional<Activity> bySameThread = responses.stream()
                .filter(response ->
                        response.origin().thread().equals(first.origin().thread()))
                .findFirst();
        boolean isPremature = wasAboutToBeSaved && bySameThread.isEmpty();
        if (!isPremature && !responses.isEmpty()) {
            Activity response = bySameThread.orElse(responses.get(0));
            builder.detail(
                    run.name(loss.machine()) + " had already responded to " + run.name(response.peer()) + " at "
                            + Quantities.seconds(response.time())
                            + (response.origin().frames().isEmpty()
                                    ? ""
                                    : ", at " + response.origin().line()),
                    response);
        }
        List<String> inspections = inspections(run, loss);
        builder.concernsFailureIf(
                isNamedInFailure(run, loss) || inspections.stream().anyMatch(this::isAffected));
        // A program that reads only a file's attributes notices a missing file, but rarely missing data.
        boolean isNoticed =
                isRead(look) || (!isDisposable() && (loss.kind() == Kind.LOST_NAME || !inspections.isEmpty()));
        isPlausible = isNoticed && !isPremature;
        if (look != null) {
            addLook(look);
        }
        addOtherFiles();
    }

    /** Returns whether a path names the lost file, as opposed to its directory. */
    private boolean isAffected(String examined) {
        return FileHistory.isAtOrUnder(examined, path);
    }

    private boolean isRead(@Nullable Activity look) {
        return look != null && look.kind() == Kind.READ && isAffected(look.target());
    }

    private boolean isDisposable() {
        Activity write = history.lastWrite;
        return path.endsWith(".tmp") || path.startsWith("/tmp/") || (write != null && isLogging(write));
    }

    private static boolean isLogging(Activity write) {
        Origin origin = write.origin();
        return LOG_LINE.matcher(write.text()).find()
                || Stream.concat(Stream.ofNullable(origin.library()), origin.frames().stream())
                        .anyMatch(frame -> LOGGER.matcher(frame.getClassName()).lookingAt());
    }

    /** Lists the other files that lost data at the same time. */
    private void addOtherFiles() {
        List<String> others = simultaneous()
                .filter(other ->
                        isLoss(other) && other.bytes() > 0 && !other.target().equals(path))
                .map(Activity::target)
                .distinct()
                .sorted()
                .toList();
        if (!others.isEmpty()) {
            int shown = Math.min(others.size(), OTHER_FILES_MAX);
            builder.detail("other files that lost data: " + String.join(", ", others.subList(0, shown))
                    + (shown < others.size() ? " and " + (others.size() - shown) + " more" : ""));
        }
    }

    private void addLook(Activity look) {
        boolean isRead = isRead(look);
        Optional<Activity> death = run.after(look)
                .takeWhile(next -> next.time() - look.time() <= REACTION_NANOS)
                .filter(next -> next.machine() == look.machine())
                .filter(next -> next.kind() == Kind.UNCAUGHT || (next.kind() == Kind.EXIT && !next.isNormalExit()))
                .filter(next -> next.origin().thread().equals(look.origin().thread()))
                .findFirst();
        builder.concernsFailureIf(death.isPresent());
        if (isRead || death.isPresent()) {
            builder.detail(
                    "after the restart, the program " + (isRead ? "read " : "examined ") + look.target() + " at "
                            + CauseBuilder.where(look),
                    look);
        }
        death.ifPresent(end -> builder.detail(
                end.kind() == Kind.EXIT
                        ? "it then exited with status " + end.target() + " at "
                                + end.origin().line()
                        : "it then threw " + Excerpts.clip(end.text(), 120) + " at "
                                + end.origin().line(),
                end));
    }
}
