package dev.ariadne.scenarios.machines.store;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that the revisions in all responses describe one sequence of changes. This covers watches and stale reads, which the history omits. */
public final class RevisionCheck {
    /** The workload replaces a key after this many operations. */
    private static final int WATCHED_CHANGES_MAX = 200;

    /** The changes that any response has shown, by revision. */
    private final TreeMap<Long, Result.Change> changes = new TreeMap<>();

    /** The revision of each value. Values are unique, so a second revision means that a write took effect twice. */
    private final Map<List<Bytes>, Long> revisions = new LinkedHashMap<>();

    /** The keys and values of the writes that the store has rejected. */
    private final Set<List<Bytes>> rejected = new LinkedHashSet<>();

    /** For each key with a rejected write, the highest revision that certainly precedes all those writes. */
    private final Map<Bytes, Long> rejectedAfter = new LinkedHashMap<>();

    /** The keys that a client has tried to delete. The response to a deletion has no revision, so such a key may be absent at any time. */
    private final Set<Bytes> deleted = new LinkedHashSet<>();

    private final Map<Bytes, TreeMap<Long, Result.Change>> changesByKey = new TreeMap<>();

    /** The checks of earlier reads, which a change that becomes known later can still contradict. */
    private final List<Runnable> reads = new ArrayList<>();

    private final Consumer<String> report;

    /** @param report receives the message of a violation */
    public RevisionCheck(Consumer<String> report) {
        this.report = report;
    }

    /** Returns the highest revision that a response has shown. */
    public long newest() {
        return changes.isEmpty() ? 0 : changes.lastKey();
    }

    /** Records the start of an operation, and returns {@link #newest}. */
    public long start(KvOperation operation) {
        if (operation instanceof KvOperation.Delete delete) {
            deleted.add(delete.key());
        }
        return newest();
    }

    /** Returns the change with a revision, if a response has shown it. */
    public Optional<Result.Change> changeAt(long revision) {
        return Optional.ofNullable(changes.get(revision));
    }

    /** Checks all earlier results against everything that is known now. */
    public void checkAgain() {
        reads.forEach(Runnable::run);
        checkRejectedWrites();
    }

    /** @param newest the value of {@link #newest} when the operation started */
    public void check(KvOperation operation, Result result, long newest) {
        if (operation instanceof KvOperation.IfRevision condition) {
            check(condition.then(), result, newest);
            if (result instanceof Result.RevisionDiffers differs) {
                checkRead(() -> checkCondition(condition, differs.actual(), newest));
            }
        } else if (operation instanceof KvOperation.Put put && result instanceof Result.Written written) {
            checkWrite(new Result.Change(put.key(), put.value(), written.revision()), newest);
        } else if (operation instanceof KvOperation.CompareAndSet swap && result instanceof Result.Swapped swapped) {
            checkWrite(new Result.Change(swap.key(), swap.value(), swapped.revision()), newest);
        } else if (operation instanceof KvOperation.Leased leased) {
            check(leased.read(), result, newest);
        } else if (operation instanceof KvOperation.Stale stale) {
            check(stale.read(), result, 0);
        } else if (operation instanceof KvOperation.Get get && result instanceof Result.Value read) {
            checkRead(() -> checkValue(new Result.Change(get.key(), read.value(), read.revision()), newest));
        } else if (operation instanceof KvOperation.Range range && result instanceof Result.Page page) {
            checkRead(() -> checkPage(range, page, newest));
        } else if (operation instanceof KvOperation.Watch watch && result instanceof Result.Changes found) {
            checkRead(() -> checkWatch(watch, found));
        }
    }

    private void checkRead(Runnable check) {
        reads.add(check);
        check.run();
    }

    private void checkCondition(KvOperation.IfRevision failed, long actual, long newest) {
        Result.Change found = actual == 0 ? new Result.Change(failed.key(), null, 0) : changes.get(actual);
        if (actual == failed.revision() || (found != null && !found.key().equals(failed.key()))) {
            report.accept(failed + " failed with revision " + actual + ", which belongs to " + found);
        } else if (found != null) {
            checkValue(found, newest);
        }
    }

    private void checkWatch(KvOperation.Watch watch, Result.Changes found) {
        found.changes().forEach(this::add);
        List<Result.Change> expected = between(watch.after(), found.revision())
                .filter(change -> startsWith(change.key(), watch.prefix()))
                .toList();
        if (!expected.equals(found.changes()) || expected.size() > watch.limit() || found.revision() < watch.after()) {
            report.accept(watch + " returned " + found + ", but the changes are " + expected);
        }
    }

    private void checkPage(KvOperation.Range range, Result.Page page, long newest) {
        Predicate<Bytes> isInRange =
                key -> startsWith(key, range.prefix()) && (range.after() == null || key.compareTo(range.after()) > 0);
        List<Bytes> keys = page.pairs().stream().map(Result.Pair::key).toList();
        if (!keys.equals(keys.stream()
                        .filter(isInRange)
                        .distinct()
                        .sorted()
                        .limit(range.limit())
                        .toList())
                || (page.more() && keys.isEmpty())
                || page.revision() < newest
                || page.pairs().stream().anyMatch(pair -> pair.revision() > page.revision())) {
            report.accept(range + " returned " + page + " after a client had seen revision " + newest);
            return;
        }
        page.pairs()
                .forEach(pair ->
                        checkValue(new Result.Change(pair.key(), pair.value(), pair.revision()), page.revision()));
        for (Bytes key : changesByKey.keySet()) {
            if (isInRange.test(key)
                    && !keys.contains(key)
                    && (!page.more() || key.compareTo(keys.get(keys.size() - 1)) < 0)) {
                checkValue(new Result.Change(key, null, 0), page.revision());
            }
        }
    }

    private static boolean startsWith(Bytes key, Bytes prefix) {
        return key.toUtf8().startsWith(prefix.toUtf8());
    }

    /**
     * Records that the store has rejected an operation, which must then never take effect.
     *
     * @param newest the value of {@link #newest} when the operation started
     */
    public void rejected(KvOperation operation, long newest) {
        if (operation instanceof KvOperation.IfRevision condition) {
            rejected(condition.then(), newest);
        } else if (operation instanceof KvOperation.Put put) {
            rejected.add(List.of(put.key(), put.value()));
            rejectedAfter.merge(put.key(), newest, Math::min);
        }
    }

    /** Returns the watches that would show the rejected writes. A read misses such a write if a later write has replaced its value. */
    public List<KvOperation.Watch> watchesForRejectedWrites() {
        return rejectedAfter.entrySet().stream()
                .map(key ->
                        new KvOperation.Watch(key.getKey(), key.getValue(), WATCHED_CHANGES_MAX, /* waitNanos= */ 0))
                .toList();
    }

    /** Checks that no response so far has shown a rejected write. */
    public void checkRejectedWrites() {
        rejected.stream()
                .filter(revisions::containsKey)
                .forEach(write -> report.accept(
                        "the store rejected a write, but applied it: " + changes.get(revisions.get(write))));
    }

    private void checkWrite(Result.Change write, long newest) {
        if (write.revision() <= newest) {
            report.accept("a write got revision " + write.revision() + ", although a client had seen revision " + newest
                    + " before it started");
        }
        add(write);
    }

    /** Checks the result of a read that must include all changes up to a revision. */
    private void checkValue(Result.Change found, long revision) {
        if (found.value() != null) {
            add(found);
        } else if (deleted.contains(found.key())) {
            return;
        }
        var last = changesByKey.getOrDefault(found.key(), new TreeMap<>()).floorEntry(revision);
        if (last != null && last.getKey() > found.revision()) {
            report.accept(
                    "a read at revision " + revision + " has " + found + " instead of the later " + last.getValue());
        }
    }

    private Stream<Result.Change> between(long after, long last) {
        return changes.subMap(after, false, Math.max(after, last), true).values().stream();
    }

    private void add(Result.Change change) {
        Result.Change known = changes.putIfAbsent(change.revision(), change);
        if (known != null && !known.equals(change)) {
            report.accept("two changes have the same revision: " + known + " and " + change);
        }
        changesByKey.computeIfAbsent(change.key(), key -> new TreeMap<>()).put(change.revision(), change);
        Bytes value = change.value();
        Long revision = value == null ? null : revisions.putIfAbsent(List.of(change.key(), value), change.revision());
        if (revision != null && revision != change.revision()) {
            report.accept("one write has two revisions: " + revision + " and " + change);
        }
    }
}
