package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.observe.Thrown;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the facts of one run. Each has a key that names source lines, but no times or values, so that it identifies the same fact in other runs. */
final class FactFinder {
    private static final int TEXT_LENGTH_MAX = 140;
    private static final int CODE_LENGTH_MAX = 70;
    private static final int FRAMES_MAX = 5;
    private static final String ESCAPED_FATE = "was caught outside your code";

    /** Matches the lines of a stack trace, and the lines of the routine log levels. */
    private static final Pattern ROUTINE =
            Pattern.compile("^(\\s|$|Caused by: )|\\b(TRACE|DEBUG|INFO|FINE|FINER|FINEST)\\b");

    private static final Pattern WARNING = Pattern.compile("\\b(WARN|WARNING|ERROR|SEVERE|FATAL|PANIC)\\b");
    private static final Pattern VALUES = Pattern.compile("\\S*\\d\\S*");

    /** @param variant distinguishes the facts of one place, such as the branches that leave a line */
    record FactKey(Fact.Type type, String place, String variant) {
        /** Returns whether a peer has closed a connection, which also happens in most healthy runs. */
        boolean isEndOfStream() {
            return type == Fact.Type.CHANGED_CALL && variant.equals("end");
        }

        /** Returns whether an exception failed a whole operation, which is the usual effect of any fault. */
        boolean isFailedOperation() {
            return type == Fact.Type.EXCEPTION && variant.equals(ESCAPED_FATE);
        }
    }

    /** The text of a fact is built only if a report shows it. */
    record Occurrence(long time, Supplier<Fact> fact) {}

    final Chronicle run;
    private final SourceFile.Finder sources;
    private final IntPredicate isChecker;
    private final Map<FactKey, Occurrence> facts = new LinkedHashMap<>();

    private FactFinder(Chronicle run, SourceFile.Finder sources) {
        this.run = run;
        this.sources = sources;
        isChecker = Disruptions.checkersOf(run);
    }

    /** Returns the first occurrence of each fact. */
    static Map<FactKey, Occurrence> find(Chronicle run, SourceFile.Finder sources) {
        FactFinder finder = new FactFinder(run, sources);
        for (CodePath path : run.attachments(CodePath.class)) {
            path.exceptions().forEach(thrown -> finder.addException(path, thrown));
            path.branches().forEach(step -> finder.addBranch(path, step));
        }
        run.activities().forEach(finder::examine);
        Datagrams.find(finder);
        return finder.facts;
    }

    private void add(FactKey key, int machine, long time, Supplier<String> predicate, List<Activity> activities) {
        if (!isChecker.test(machine)) {
            facts.merge(
                    key,
                    new Occurrence(
                            time,
                            () -> new Fact(
                                    time,
                                    (key.type == Fact.Type.METHOD ? "" : run.nameOf(machine) + " ") + predicate.get(),
                                    activities)),
                    (one, other) -> other.time < one.time ? other : one);
        }
    }

    void addCall(String variant, Activity call, Supplier<String> predicate) {
        Origin origin = call.origin();
        if (!origin.frames().isEmpty()) {
            add(
                    new FactKey(Fact.Type.CHANGED_CALL, Places.stack(origin), variant),
                    call.machine(),
                    call.time(),
                    () -> predicate.get() + " at " + Places.stack(origin),
                    List.of(call));
        }
    }

    private void examine(Activity activity) {
        switch (activity.kind()) {
            case CHANGED_CLOCK -> {
                String direction = activity.position() < 0 ? "back" : "forward";
                addCall(
                        direction,
                        activity,
                        () -> "found the " + activity.target() + " moved " + direction + " by "
                                + Quantities.duration(Math.abs(activity.position())));
            }
            case DISK_WAIT ->
                addCall(
                        "wait",
                        activity,
                        () -> "had waited " + Quantities.duration(activity.position()) + " for its disk");
            case EXIT -> addCall(activity.target(), activity, () -> "exited with status " + activity.target());
            case DISCONNECT -> addSilentEnd(activity);
            case LOG -> addLogLine(activity);
            default -> {}
        }
    }

    /** Adds the end of a stream unless an exception reports it. */
    private void addSilentEnd(Activity end) {
        boolean isThrown = run
                .activities()
                .subList(end.number(), run.activities().size())
                .stream()
                .takeWhile(next -> next.time() == end.time())
                .anyMatch(next -> next.kind() == Activity.Kind.EXCEPTION);
        if (end.isEndOfStream() && !isThrown) {
            addCall("end", end, () -> "read the end of the stream from " + run.nameOf(end.peer()));
        }
    }

    /** A line without a stack comes from a native server or from Ariadne itself, so it counts only if it is a warning. */
    private void addLogLine(Activity log) {
        boolean hasPlace = !log.origin().frames().isEmpty();
        if (WARNING.matcher(log.text()).find()
                || (hasPlace
                        && !ROUTINE.matcher(log.text()).find()
                        && !log.text().startsWith("operation failed: "))) {
            add(
                    new FactKey(
                            Fact.Type.LOG_LINE,
                            log.origin().line(),
                            VALUES.matcher(log.text()).replaceAll("")),
                    log.machine(),
                    log.time(),
                    () -> "logged \"" + Abbreviation.middle(log.text(), TEXT_LENGTH_MAX) + "\""
                            + (hasPlace ? " at " + Places.callSite(log.origin()) : ""),
                    List.of(log));
        }
    }

    private void addException(CodePath path, Thrown thrown) {
        add(
                new FactKey(Fact.Type.EXCEPTION, thrown.lines.toString(), fateOf(thrown)),
                path.machine(),
                thrown.time,
                () -> describe(thrown),
                activitiesOf(thrown, run));
    }

    private static String fateOf(Thrown thrown) {
        return thrown.isInFuture
                ? "was left in a future that the program never read"
                : switch (thrown.fate) {
                    case CAUGHT -> "was caught at " + thrown.handler;
                    case ESCAPED -> ESCAPED_FATE;
                    case UNCAUGHT -> "ended its thread";
                };
    }

    static List<Activity> activitiesOf(Thrown thrown, Chronicle run) {
        return thrown.activity == 0 || thrown.activity > run.activities().size()
                ? List.of()
                : List.of(run.activities().get(thrown.activity - 1));
    }

    static String describe(Thrown thrown) {
        return "got " + Excerpts.clip(thrown.description, TEXT_LENGTH_MAX) + "\nat " + stack(thrown.lines) + "; it "
                + fateOf(thrown);
    }

    /** Keeps both ends of a long stack: the call that failed, and the methods that it interrupted last. */
    private static String stack(List<SourceLine> lines) {
        List<String> names = lines.stream().map(SourceLine::toString).collect(Collectors.toCollection(ArrayList::new));
        if (names.size() > 2 * FRAMES_MAX) {
            names.subList(FRAMES_MAX - 1, names.size() - FRAMES_MAX).clear();
            names.add(FRAMES_MAX - 1, "...");
        }
        return names.get(0)
                + (names.size() == 1 ? "" : " (called from " + String.join(", ", names.subList(1, names.size())) + ")");
    }

    private void addBranch(CodePath path, CodePath.Step step) {
        SourceLine from = step.from();
        if (from != null && from != step.line()) {
            add(
                    new FactKey(Fact.Type.BRANCH, from.toString(), step.line().toString()),
                    path.machine(),
                    step.time(),
                    () -> "continued from " + from + " to " + step.line() + code(step),
                    List.of());
            StackTraceElement method = from.first().frame();
            if (from != from.first()
                    && !method.getMethodName().startsWith("<")
                    && !method.getMethodName().startsWith("$")) {
                add(
                        new FactKey(Fact.Type.METHOD, from.first().toString(), ""),
                        path.machine(),
                        step.time(),
                        () -> Places.method(method),
                        List.of());
            }
        }
    }

    /** Quotes the two lines of a branch, if their source file is found. */
    private String code(CodePath.Step step) {
        StackTraceElement frame = step.line().frame();
        List<String> text = Optional.ofNullable(frame.getFileName())
                .flatMap(file -> sources.find(frame.getClassName(), file))
                .map(SourceFile::lines)
                .orElse(List.of());
        String code = Stream.of(Objects.requireNonNull(step.from()), step.line())
                .map(line -> line.frame().getLineNumber())
                .filter(number -> number >= 1 && number <= text.size())
                .map(number -> text.get(number - 1).replaceFirst("\\s//.*", "").strip())
                .map(line -> "`" + Excerpts.clip(line, CODE_LENGTH_MAX) + "`")
                .collect(Collectors.joining(", then "));
        return code.isEmpty() ? "" : "\n" + code;
    }
}
