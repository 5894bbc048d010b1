package dev.ariadne.scenarios.machines.store;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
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

    private final Consumer<String> report;

    /** @param report receives the message of a violation */
    public RevisionCheck(Consumer<String> report) {
        this.report = report;
    }

    /** Returns the highest revision that a response has shown. */
    public long newest() {
        return changes.isEmpty() ? 0 : changes.lastKey();
    }

    /** @param newest the value of {@link #newest} when the operation started */
    public void check(KvOperation operation, Result result, long newest) {
        if (operation instanceof KvOperation.IfRevision condition) {
            check(condition.then(), result, newest);
        } else if (operation instanceof KvOperation.Put put && result instanceof Result.Written written) {
            checkWrite(new Result.Change(put.key(), put.value(), written.revision()), newest);
        } else if (operation instanceof KvOperation.CompareAndSet swap && result instanceof Result.Swapped swapped) {
            checkWrite(new Result.Change(swap.key(), swap.value(), swapped.revision()), newest);
        } else if (operation instanceof KvOperation.Get get
                && result instanceof Result.Value read
                && read.value() != null) {
            add(new Result.Change(get.key(), read.value(), read.revision()));
        } else if (result instanceof Result.Page page) {
            page.pairs().forEach(pair -> checkPair(pair, page.revision()));
        } else if (operation instanceof KvOperation.Watch watch && result instanceof Result.Changes found) {
            found.changes().forEach(this::add);
            List<Result.Change> expected = between(watch.after(), found.revision())
                    .filter(change ->
                            change.key().toUtf8().startsWith(watch.prefix().toUtf8()))
                    .toList();
            if (!expected.equals(found.changes())) {
                report.accept(watch + " returned " + found + ", but the changes are " + expected);
            }
        }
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

    private void checkPair(Result.Pair pair, long pageRevision) {
        add(new Result.Change(pair.key(), pair.value(), pair.revision()));
        between(pair.revision(), pageRevision)
                .filter(change -> change.key().equals(pair.key()))
                .findFirst()
                .ifPresent(later -> report.accept(
                        "a page at revision " + pageRevision + " has " + pair + " instead of the later " + later));
    }

    private Stream<Result.Change> between(long after, long last) {
        return changes.subMap(after, false, Math.max(after, last), true).values().stream();
    }

    private void add(Result.Change change) {
        Result.Change known = changes.putIfAbsent(change.revision(), change);
        if (known != null && !known.equals(change)) {
            report.accept("two changes have the same revision: " + known + " and " + change);
        }
        Bytes value = change.value();
        Long revision = value == null ? null : revisions.putIfAbsent(List.of(change.key(), value), change.revision());
        if (revision != null && revision != change.revision()) {
            report.accept("one write has two revisions: " + revision + " and " + change);
        }
    }
}
