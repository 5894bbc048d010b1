package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.engine.cause.CallSites.Call;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.observe.CommitLog;
import dev.ariadne.sim.observe.CommitLog.Outcome;
import dev.ariadne.sim.observe.CommitLog.Request;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.text.SqlText;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the commits behind a failure of the check of effects. A transaction belongs to the failing operation if one of its statements contains an
 * identifier of that operation. The sections only list the events, and do not claim a cause.
 */
public final class WrongCommits {
    private static final int COMMITS_MAX = 4;
    private static final int WRITES_MAX = 2;
    private static final int RACE_STEPS_MAX = 5;
    private static final int TEXT_MAX = 120;

    /** A thread that has been idle for this long may be working on another request. */
    private static final long IDLE_NANOS = 200_000_000;

    private static final Pattern WRITTEN_TABLE = Pattern.compile(
            "(?i)\\b(?:into|update|delete\\s+from|copy)\\s+(?:only\\s+|ignore\\s+)?(?:[^\\s.(]+\\.)?(?:[\"`]([^\"`]+)|([^\\s(]+))");

    private record Step(Request request, Activity send) {
        String text() {
            return SqlText.isStatement(request.text())
                    ? SqlText.shorten(request.text(), TEXT_MAX)
                    : Abbreviation.middle(request.text().replaceAll("\\s+", " ").strip(), TEXT_MAX);
        }

        Call call() {
            return new Call(request.text(), send.origin());
        }
    }

    private record Transaction(List<Step> steps, Outcome outcome) {
        Step last() {
            return steps.get(steps.size() - 1);
        }

        long time() {
            return last().request.receivedAt();
        }

        List<Step> writes() {
            return steps.stream().filter(step -> step.request.hasWritten()).toList();
        }

        boolean isOfThread(Activity other) {
            return last().send.machine() == other.machine()
                    && last().send.origin().thread().equals(other.origin().thread());
        }
    }

    private final Chronicle run;
    private final WrongData wrong;
    private final List<Transaction> all;
    private final List<Transaction> own;
    private final CallSites sites;

    private WrongCommits(Chronicle run, WrongData wrong) {
        this.run = run;
        this.wrong = wrong;
        ListMultimap<Long, Activity> sends =
                Multimaps.index(Iterables.filter(run.activities(), step -> step.kind() == Kind.REQUEST), Activity::id);
        all = run.attachments(CommitLog.class).stream()
                .flatMap(log -> log.commits().stream())
                .map(commit -> new Transaction(
                        commit.requests().stream()
                                .flatMap(request -> withSend(request, sends))
                                .toList(),
                        commit.outcome()))
                .filter(commit -> !commit.steps.isEmpty())
                .sorted(Comparator.comparingLong(Transaction::time))
                .toList();
        own = all.stream()
                .filter(commit -> commit.steps.stream().anyMatch(this::hasIdentifier))
                .toList();
        sites = new CallSites(all.stream()
                .flatMap(commit -> commit.steps.stream())
                .map(Step::call)
                .toList());
    }

    /** @param showsRace whether the report lacks another table of two concurrent transactions */
    public static List<Section> sections(Chronicle run, boolean showsRace) {
        return DisputedValues.wrongData(run)
                .map(wrong -> new WrongCommits(run, wrong).describe(showsRace))
                .orElse(List.of());
    }

    /** A very long run records only its first activities, so the sends of its later requests are unknown. */
    private Stream<Step> withSend(Request request, ListMultimap<Long, Activity> sends) {
        return Lists.reverse(sends.get(request.connection())).stream()
                .filter(send -> send.time() <= request.receivedAt() && send.position() <= request.position())
                .limit(1)
                .filter(send -> request.receivedAt()
                        <= run.activities().get(run.activities().size() - 1).time())
                .map(send -> new Step(request, send));
    }

    private List<Section> describe(boolean showsRace) {
        List<Section> sections = new ArrayList<>();
        String tables = String.join(", ", wrong.surplus());
        List<Transaction> surplus =
                own.stream().filter(commit -> !surplusWrites(commit).isEmpty()).toList();
        List<Transaction> writers =
                own.stream().filter(commit -> !commit.writes().isEmpty()).toList();
        if (!surplus.isEmpty()) {
            sections.add(section("The operation's writes to " + tables + ":", surplus, Optional.empty()));
        }
        if (wrong.identifiers().isEmpty()) {
            Map<List<String>, Transaction> byLines = new LinkedHashMap<>();
            all.forEach(commit -> byLines.put(
                    surplusWrites(commit).stream()
                            .map(step -> at(step, List.of(step)))
                            .toList(),
                    commit));
            byLines.remove(List.<String>of());
            if (!byLines.isEmpty()) {
                sections.add(section(
                        "The lines that write " + tables + ", each with its last commit:",
                        List.copyOf(byLines.values()),
                        Optional.empty()));
            }
        }
        if (wrong.from() > 0 && surplus.stream().noneMatch(this::followsRequest)) {
            List<Transaction> guessed = all.stream()
                    .filter(commit -> followsRequest(commit)
                            && surplusWrites(commit).stream().anyMatch(this::hasKey))
                    .toList();
            if (!guessed.isEmpty() && guessed.size() <= COMMITS_MAX) {
                sections.add(section(
                        "Writes to " + tables + " that contain a key of the operation, possibly by chance:",
                        guessed,
                        Optional.empty()));
            }
        }
        if (!wrong.lacking().isEmpty() && !writers.isEmpty()) {
            Transaction last = writers.get(writers.size() - 1);
            Optional<String> end = followsRequest(last) ? endOfWork(last) : Optional.empty();
            if (end.isPresent() || !surplus.contains(last)) {
                sections.add(section("The last write that names the operation:", List.of(last), end));
            }
        }
        if (showsRace) {
            (surplus.isEmpty() ? writers : surplus)
                    .stream()
                            .flatMap(one -> writers.stream().flatMap(other -> race(one, other).stream()))
                            .findFirst()
                            .ifPresent(sections::add);
        }
        return sections;
    }

    private boolean followsRequest(Transaction commit) {
        return commit.time() >= wrong.from();
    }

    /** A driver can send a UUID as hexadecimal digits. */
    private boolean hasIdentifier(Step step) {
        String data = step.request.data().toLowerCase(Locale.ROOT);
        return wrong.identifiers().stream()
                .map(id -> id.toLowerCase(Locale.ROOT))
                .anyMatch(id -> DisputedValues.containsWord(data, id)
                        || (id.length() == 36 && data.contains(id.replace("-", ""))));
    }

    /** The assignments of an update do not identify its row. */
    private boolean hasKey(Step step) {
        String values = step.request.text().replaceFirst("(?is)^\\s*update\\b.*?\\bwhere\\b", "");
        return wrong.keys().stream()
                .anyMatch(key -> Pattern.compile("[\\s(,='\"/]" + Pattern.quote(key) + "(?![\\w.:-])")
                        .matcher(values)
                        .find());
    }

    private List<Step> surplusWrites(Transaction commit) {
        return commit.writes().stream()
                .filter(step -> commit.outcome == Outcome.ACTED
                        ? isSurplus(run.nameOf(step.send.peer()))
                        : WRITTEN_TABLE
                                .matcher(step.request.data())
                                .results()
                                .anyMatch(name -> isSurplus(name.group(name.group(1) == null ? 2 : 1))))
                .toList();
    }

    /** The check's name of a table can begin with a store or a schema. */
    private boolean isSurplus(String table) {
        return wrong.surplus().stream().anyMatch(name -> name.matches("(?i)(.*[.:/])?" + Pattern.quote(table)));
    }

    private Section section(String heading, List<Transaction> commits, Optional<String> end) {
        List<Transaction> shown = (commits.size() > COMMITS_MAX ? preferring(commits, this::followsRequest) : commits)
                .stream().limit(COMMITS_MAX).toList();
        List<String> lines = new ArrayList<>();
        List<Activity> sends = new ArrayList<>();
        for (Transaction commit : shown) {
            String verb = switch (commit.outcome) {
                case COMMITTED -> " committed";
                case UNKNOWN -> " may have committed";
                case ACTED -> " called " + run.nameOf(commit.last().send.peer());
            };
            List<Step> work = withEarlierReads(commit);
            lines.add(Lines.timed(commit.time(), actor(commit) + verb) + at(commit.last(), work));
            List<Step> writes =
                    preferring(preferring(commit.writes(), surplusWrites(commit)::contains), this::hasIdentifier);
            for (Step write : Iterables.limit(writes, WRITES_MAX)) {
                lines.add(Lines.INDENT + write.text());
                String place = write.equals(commit.last()) ? "" : at(write, work);
                if (!place.isEmpty()) {
                    lines.add(Lines.INDENT + "  " + place.replaceFirst("^,? ", ""));
                }
                sends.add(write.send);
            }
            sends.add(commit.last().send);
        }
        if (shown.size() < commits.size()) {
            lines.add("... " + (commits.size() - shown.size()) + " more");
        }
        end.ifPresent(lines::add);
        return new Section(Section.Kind.VALUE, heading, lines, sends);
    }

    /** Returns the matching elements, or all elements if none matches. */
    private static <T> List<T> preferring(List<T> elements, Predicate<T> condition) {
        return elements.stream().anyMatch(condition)
                ? elements.stream().filter(condition).toList()
                : elements;
    }

    /** Describes the failure that hit the committing thread, unless that thread may have turned to other work first. */
    private Optional<String> endOfWork(Transaction commit) {
        Activity latest = commit.last().send;
        long limit = all.stream()
                .filter(next -> next.time() > commit.time()
                        && commit.isOfThread(next.last().send)
                        && !next.writes().isEmpty())
                .mapToLong(next -> next.steps.get(0).send.time())
                .findFirst()
                .orElse(Long.MAX_VALUE);
        for (Activity step : Iterables.filter(Iterables.skip(run.activities(), latest.number()), commit::isOfThread)) {
            boolean isAwaited =
                    (latest.kind() == Kind.REQUEST || latest.kind() == Kind.CONNECT) && step.id() == latest.id();
            if (step.time() >= limit
                    || step.kind() == Kind.RESPONSE
                    || (!isAwaited && step.time() - latest.time() > IDLE_NANOS)) {
                limit = step.time();
                break;
            } else if (step.kind() == Kind.DISCONNECT || step.kind() == Kind.TIMEOUT || step.kind() == Kind.EXCEPTION) {
                String event = step.kind() == Kind.EXCEPTION
                        ? "got " + Excerpts.clip(step.text(), TEXT_MAX)
                        : new Places(run).action(step);
                return Optional.of(Lines.timed(step.time(), "that thread " + event) + at(step.origin()));
            }
            latest = step;
        }
        Activity last = latest;
        long end = Math.min(limit, last.time() + IDLE_NANOS);
        return run.attachments(CodePath.class).stream()
                .flatMap(path -> path.interruptions().stream())
                .filter(thread -> thread.machine() == last.machine()
                        && thread.name().equals(last.origin().thread()))
                .filter(thread -> thread.time() >= last.time() && thread.time() < end)
                .findFirst()
                .map(thread -> Lines.timed(thread.time(), "a fault interrupted that thread") + at(thread.origin()));
    }

    /** Returns a table if each of two threads began its work before the other one committed. */
    private Optional<Section> race(Transaction one, Transaction other) {
        List<Step> left = withEarlierReads(one);
        List<Step> right = withEarlierReads(other);
        if (one.isOfThread(other.last().send)
                || left.get(0).send.time() > other.time()
                || right.get(0).send.time() > one.time()) {
            return Optional.empty();
        }
        List<Step> steps = Stream.concat(keySteps(left), keySteps(right))
                .sorted(Comparator.comparingLong(step -> step.request.receivedAt()))
                .toList();
        List<SideBySide.Step> rows = steps.stream()
                .map(step -> new SideBySide.Step(
                        step.request.receivedAt(),
                        left.contains(step),
                        step.text()
                                + (step.text().equalsIgnoreCase(step.request.result())
                                        ? ""
                                        : "\n-> " + Excerpts.clip(step.request.result(), TEXT_MAX)),
                        step.send.origin().isIndirect() ? "" : place(step, left.contains(step) ? left : right)))
                .toList();
        return Optional.of(new Section(
                Section.Kind.VALUE,
                "Two threads worked on this data at the same time:",
                List.of(),
                steps.stream().map(Step::send).toList(),
                new SideBySide(actor(one), actor(other), rows)));
    }

    /** A check that precedes a write is often a transaction of its own. */
    private List<Step> withEarlierReads(Transaction commit) {
        List<Step> steps = new ArrayList<>(commit.steps);
        Lists.reverse(all).stream()
                .filter(earlier -> earlier.time() < commit.time() && earlier.isOfThread(commit.last().send))
                .takeWhile(
                        earlier -> followsRequest(earlier) && earlier.writes().isEmpty())
                .filter(own::contains)
                .limit(RACE_STEPS_MAX)
                .forEach(earlier -> steps.addAll(0, earlier.steps));
        return steps;
    }

    private Stream<Step> keySteps(List<Step> steps) {
        List<Step> key = steps.stream()
                .filter(step ->
                        step.request.hasWritten() || hasIdentifier(step) || step.equals(steps.get(steps.size() - 1)))
                .toList();
        return key.stream().skip(Math.max(0, key.size() - RACE_STEPS_MAX));
    }

    private String actor(Transaction commit) {
        Activity send = commit.last().send;
        return "thread \"" + send.origin().thread() + "\" of " + run.nameOf(send.machine());
    }

    private String at(Origin origin) {
        return at(origin, sites.describe(new Call("", origin), List.of()));
    }

    private String at(Step step, List<Step> work) {
        return at(step.send.origin(), place(step, work));
    }

    private static String at(Origin origin, String place) {
        return place.isEmpty() ? "" : (origin.isIndirect() ? ", probably at " : " at ") + place;
    }

    private String place(Step step, List<Step> work) {
        return sites.describe(step.call(), Lists.transform(work, Step::call));
    }
}
