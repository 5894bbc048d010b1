package dev.ariadne.sim.engine.search;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.agent.rewrite.CatchClauses.Clause;
import dev.ariadne.sim.engine.search.SweepCoverage.UnexpiredTimeout;
import dev.ariadne.sim.loading.OwnHandlers;
import dev.ariadne.sim.schedule.Frameworks;
import dev.ariadne.sim.schedule.Timeouts.Timeout;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the timeouts and error handlers of the user's code that no run has used. */
final class CodeCoverage {
    private static final Comparator<StackTraceElement> BY_LINE = Comparator.comparing(
                    (StackTraceElement frame) -> String.valueOf(frame.getFileName()))
            .thenComparingInt(StackTraceElement::getLineNumber)
            .thenComparing(StackTraceElement::getClassName);

    private final Map<StackTraceElement, Long> timeouts = new LinkedHashMap<>();

    /** The lines, as results of {@link #keyOf}, at which a timeout has expired and at which a handler has run. */
    private final Set<String> expired = new TreeSet<>();

    private final Set<String> ran = new TreeSet<>();
    private final Set<String> usedClasses = new LinkedHashSet<>();
    private final Set<Path> classPath = new LinkedHashSet<>();
    private final Frameworks frameworks = new Frameworks();
    private List<String> ownPackages = List.of();

    void add(Survey run) {
        run.schedule().handlersThatRan().stream().forEach(index -> {
            String type = SourceLine.caughtTypeAt(index);
            StackTraceElement line = SourceLine.at(index).frame();
            ran.add(type == null ? keyOf(line) : keyOf(new Clause(line, type)));
        });
        run.schedule()
                .reachedSites()
                .filter(site ->
                        site.isOwn() || !frameworks.contain(site.code().frame().getClassName()))
                .map(site -> site.code().frame().getClassName())
                .forEach(usedClasses::add);
        usedClasses.addAll(run.inventory().entryClasses());
        classPath.addAll(run.inventory().files());
        ownPackages = run.schedule().declaredPackages();
        for (Timeout timeout : Iterables.concat(
                run.schedule().timeouts().all(), run.schedule().futureTimeouts().all())) {
            StackTraceElement line = timeout.line();
            if (line != null) {
                timeouts.merge(line, timeout.nanos(), Math::max);
                if (timeout.hasExpired()) {
                    expired.add(keyOf(line));
                }
            }
        }
    }

    private static String keyOf(StackTraceElement frame) {
        return frame.getClassName() + ":" + frame.getLineNumber();
    }

    private static String keyOf(Clause clause) {
        return keyOf(clause.line()) + ":" + clause.type();
    }

    List<UnexpiredTimeout> unexpiredTimeouts() {
        return timeouts.entrySet().stream()
                .filter(entry -> !expired.contains(keyOf(entry.getKey())))
                .map(entry -> new UnexpiredTimeout(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing(UnexpiredTimeout::line, BY_LINE))
                .toList();
    }

    /** Returns the handlers of the classes that have run first, then those of the classes that they refer to, and then the rest. */
    List<StackTraceElement> unusedHandlers() {
        // A launcher can load classes from files that are not on its class path.
        List<StackTraceElement> loaded = SourceLine.handlers().stream()
                .map(SourceLine::frame)
                .filter(frame -> usedClasses.contains(frame.getClassName())
                        && !frame.getMethodName().contains("clinit"))
                .toList();
        Map<String, StackTraceElement> unused = new LinkedHashMap<>();
        List<Clause> reachable = OwnHandlers.reachableFrom(usedClasses, classPath);
        List<Clause> ofMainCode = OwnHandlers.ofMainCode(classPath, ownPackages);
        Stream.of(
                        loaded,
                        reachable.stream().map(Clause::line).toList(),
                        ofMainCode.stream().map(Clause::line).toList())
                .flatMap(handlers -> handlers.stream().sorted(BY_LINE))
                .forEachOrdered(frame -> unused.putIfAbsent(keyOf(frame), frame));
        SetMultimap<String, String> clauses = LinkedHashMultimap.create();
        Stream.concat(reachable.stream(), ofMainCode.stream())
                .forEach(clause -> clauses.put(keyOf(clause.line()), keyOf(clause)));
        unused.keySet()
                .removeIf(
                        line -> clauses.get(line).size() > 1 ? ran.containsAll(clauses.get(line)) : ran.contains(line));
        return List.copyOf(unused.values());
    }

    void restore(SavedTables tables) {
        tables.rows("timeout")
                .forEach(row -> timeouts.merge(SavedTables.frameOf(row.get(0)), Long.parseLong(row.get(1)), Math::max));
        tables.rows("expired").forEach(expired::addAll);
        tables.rows("handler").forEach(ran::addAll);
    }

    void save(SavedTables tables) {
        timeouts.forEach((line, nanos) -> tables.add("timeout", List.of(SavedTables.fieldOf(line), nanos)));
        expired.forEach(line -> tables.add("expired", List.of(line)));
        ran.forEach(line -> tables.add("handler", List.of(line)));
    }
}
