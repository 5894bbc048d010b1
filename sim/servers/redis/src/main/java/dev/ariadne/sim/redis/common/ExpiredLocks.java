package dev.ariadne.sim.redis.common;

import static dev.ariadne.sim.text.Quantities.duration;
import static dev.ariadne.sim.text.Quantities.seconds;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.CauseFinder;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.redis.common.Leases.Lease;
import dev.ariadne.sim.redis.common.Leases.Request;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains a failure in which a second machine acquired a lock while the first holder still relied on it. This happens when the lock key expires or
 * is lost in a restart or a failover.
 */
public final class ExpiredLocks implements CauseFinder {
    /** Bounds the work for a long run. The latest expiries are examined. */
    private static final int EXAMINED_MAX = 200;

    private final int server;
    private final Leases leases;

    public ExpiredLocks(int server, Leases leases) {
        this.server = server;
        this.leases = leases;
    }

    private record Pause(long start, long end) {}

    /** The effects with which the first holder and another machine did the same work. */
    private record Duplicate(Activity ofHolder, Activity ofOther) {}

    @Override
    public List<Cause> find(Chronicle chronicle) {
        List<Event> events = chronicle.events().stream()
                .filter(event -> event.isAnyOf(EventKind.PAUSE, EventKind.RESUME, EventKind.CRASH, EventKind.HALT))
                .toList();
        DisputedValues disputed = DisputedValues.of(chronicle);
        return leases.expired().stream()
                .filter(lease -> !lease.isShared && lease.successor != null)
                .sorted(Comparator.comparingLong(lease -> -lease.expiresAt))
                .limit(EXAMINED_MAX)
                .flatMap(lease -> explain(chronicle, events, lease, disputed).stream())
                .toList();
    }

    private Optional<Cause> explain(Chronicle chronicle, List<Event> events, Lease lease, DisputedValues disputed) {
        Request first = lease.acquisition;
        Request second = lease.successor == null ? null : lease.successor.acquisition;
        if (first == null || second == null || first.machine() == second.machine() || !canLock(first.command())) {
            return Optional.empty();
        }
        List<Event> ofHolder = events.stream()
                .filter(event -> event.subject() == first.machine() && event.time() >= first.time())
                .toList();
        // It is correct for a lock to expire after its holder's process has ended.
        long holderEnd = ofHolder.stream()
                .filter(event -> event.isAnyOf(EventKind.CRASH, EventKind.HALT))
                .mapToLong(Event::time)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        Pause pause = lease.loss != null ? null : pauseAt(lease.expiresAt, events, first.machine());
        Request late = lease.lateRequest;
        boolean reliesOnLock = late != null
                && late.time() > second.time()
                && late.time() <= holderEnd
                && !isSameOperation(first.command(), late.command());
        if (holderEnd <= second.time() || (!reliesOnLock && (pause == null || pause.end >= holderEnd))) {
            return Optional.empty();
        }

        String holder = chronicle.nameOf(first.machine());
        String other = chronicle.nameOf(second.machine());
        Evidence evidence = new Evidence(chronicle);
        evidence.add(first, holder + " acquired the lock with " + first.command());
        if (pause != null) {
            evidence.add(pause.start, holder + " was paused for " + duration(pause.end - pause.start));
        }
        evidence.add(lease.expiresAt, lease.loss == null ? "the key expired" : "the key was lost in " + lease.loss);
        evidence.add(second, other + " acquired the lock with " + second.command());
        long actsFrom = Math.max(second.time(), pause == null ? 0 : pause.end);
        long actsUntil = reliesOnLock && late != null ? late.time() : holderEnd;
        List<Activity> work = work(chronicle, first, actsUntil, lease.key);
        List<Activity> afterLoss =
                work.stream().filter(effect -> effect.time() >= actsFrom).toList();
        // A request that the holder sent earlier can still be in flight when the lock expires.
        Optional<Duplicate> duplicate = duplicate(chronicle, afterLoss, second, disputed)
                .or(() -> duplicate(chronicle, work, second, disputed));
        Optional<Activity> lateWork =
                duplicate.map(Duplicate::ofHolder).or(() -> afterLoss.stream().findFirst());
        lateWork.ifPresent(effect -> evidence.add(
                effect.time(),
                effect,
                holder + (effect.time() >= actsFrom ? " continued with " : " sent ") + describe(effect)));
        duplicate
                .map(Duplicate::ofOther)
                .ifPresent(effect -> evidence.add(
                        effect.time(), effect, chronicle.nameOf(effect.machine()) + " sent " + describe(effect)));
        if (reliesOnLock && late != null) {
            String action = lease.hasDeletedLate
                    ? " deleted the lock of another holder with "
                    : " still relied on the lock in ";
            evidence.add(late, holder + action + late.command());
        }
        // An expiry is harmless if the holder does nothing afterwards except for a release that has no effect.
        if (duplicate.isEmpty() && !(reliesOnLock && (lateWork.isPresent() || lease.hasDeletedLate))) {
            return Optional.empty();
        }
        String summary = "The Redis lock " + Display.quoted(lease.key)
                + (lease.loss == null ? " expired at " : " was lost in " + lease.loss + " at ")
                + seconds(lease.expiresAt)
                + " while its holder " + holder + (pause != null ? " was paused" : " was still working") + ", and "
                + other + " then acquired it.";
        return Optional.of(new Cause(
                Cause.Kind.EXPIRED_LOCK,
                server,
                lease.expiresAt,
                summary,
                evidence.details(),
                evidence.activities(),
                duplicate.isPresent()));
    }

    /** A plain SET with a time to live writes a cache entry. SETNX and a later EXPIRE are the oldest recipe for a lock. */
    private static boolean canLock(Command command) {
        return command.isScript()
                || (command.name().equals("SET") && command.indexOf("NX", 3) >= 0)
                || command.name().endsWith("EXPIRE");
    }

    /** Returns whether the second command is another attempt to acquire the lock, instead of a release or a renewal. */
    private static boolean isSameOperation(Command first, Command second) {
        return second.name().equals("SETNX")
                || (first.name().equals(second.name()) && first.word(1).equals(second.word(1)));
    }

    /** Returns the machine's pause that includes the given time, or null. Only pauses after which the process resumed are considered. */
    private static @Nullable Pause pauseAt(long time, List<Event> events, int machine) {
        long start = -1;
        for (Event event : events) {
            if (event.subject() != machine) {
                continue;
            }
            if (event.is(EventKind.PAUSE)) {
                start = start < 0 ? event.time() : start;
            } else if (event.is(EventKind.RESUME) && start >= 0 && start <= time && time <= event.time()) {
                return new Pause(start, event.time());
            } else {
                start = -1;
            }
        }
        return null;
    }

    /**
     * Returns the requests and file changes that the holder made between its acquisition and the given time, apart from its commands for the lock. The
     * machine's other threads do not hold the lock, so their effects are left out.
     */
    private static List<Activity> work(Chronicle chronicle, Request acquisition, long until, String key) {
        Activity send = sendOf(chronicle, acquisition);
        Origin holder = send == null ? Origin.NONE : send.origin();
        // If an event loop has sent the command, the thread that holds the lock is unknown.
        boolean isThreadKnown = !holder.thread().isEmpty() && !holder.isIndirect();
        return chronicle.activities().stream()
                .filter(effect -> effect.machine() == acquisition.machine()
                        && effect.kind().isEffect())
                .filter(effect -> effect.time() >= acquisition.time() && effect.time() <= until)
                .filter(effect -> !isThreadKnown
                        || effect.origin().isIndirect()
                        || effect.origin().thread().equals(holder.thread()))
                .filter(effect -> !effect.text().contains(key))
                .toList();
    }

    /** Finds an effect of the holder on a disputed value that another machine performed too, from the same source line, after the lock had passed on. */
    private static Optional<Duplicate> duplicate(
            Chronicle chronicle, List<Activity> work, Request successor, DisputedValues disputed) {
        for (Activity own : work) {
            Optional<String> value = disputed.in(own);
            if (value.isEmpty() || own.origin().line().isEmpty()) {
                continue;
            }
            for (Activity other : chronicle.activities()) {
                if (other.time() >= successor.time()
                        && other.machine() != own.machine()
                        && other.kind() == own.kind()
                        && other.origin().line().equals(own.origin().line())
                        && disputed.in(other).equals(value)) {
                    return Optional.of(new Duplicate(own, other));
                }
            }
        }
        return Optional.empty();
    }

    private static @Nullable Activity sendOf(Chronicle chronicle, Request request) {
        return request.client().sends(chronicle).containing(request.position(), request.time());
    }

    private static String describe(Activity effect) {
        return effect.kind() == Activity.Kind.REQUEST && !effect.text().isEmpty()
                ? effect.text() + " to " + effect.target()
                : effect.description();
    }

    /** The steps of one finding, which are shown in chronological order. */
    private static final class Evidence {
        private record Step(long time, @Nullable Activity activity, String text) {}

        private final Chronicle chronicle;
        private final List<Step> steps = new ArrayList<>();

        Evidence(Chronicle chronicle) {
            this.chronicle = chronicle;
        }

        void add(long time, String text) {
            add(time, null, text);
        }

        void add(Request request, String text) {
            add(request.time(), sendOf(chronicle, request), text);
        }

        void add(long time, @Nullable Activity activity, String text) {
            String line = activity == null ? "" : activity.origin().line();
            steps.add(new Step(
                    time, activity, "at " + seconds(time) + ", " + text + (line.isEmpty() ? "" : " at " + line)));
        }

        List<String> details() {
            return steps.stream()
                    .sorted(Comparator.comparingLong(Step::time))
                    .map(Step::text)
                    .toList();
        }

        List<Activity> activities() {
            List<Activity> activities = new ArrayList<>();
            for (Step step : steps) {
                if (step.activity != null && !activities.contains(step.activity)) {
                    activities.add(step.activity);
                }
            }
            activities.sort(Comparator.comparingInt(Activity::number));
            return activities;
        }
    }
}
