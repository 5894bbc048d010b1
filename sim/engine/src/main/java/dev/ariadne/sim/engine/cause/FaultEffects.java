package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.observe.Thrown;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Observes the user's code around the last faults of a run. It needs no other run, so it shows only the order of events and never a cause. */
public final class FaultEffects {
    private static final int FAULTS_MAX = 4;

    /** A fault often fails both a request and a background task. */
    private static final int EXCEPTIONS_PER_FAULT = 2;

    private final Chronicle run;
    private final List<ListedFault> all;
    private final List<ListedFault> last;

    /** The machines that have accepted connections. */
    private final Set<Integer> servers = new TreeSet<>();

    private final Set<String> userClasses = new TreeSet<>();

    private record Observed(int machine, Thrown thrown) {
        /** Identifies the exception's type and place, without the values in its message. */
        String key() {
            return thrown.type + thrown.lines;
        }
    }

    FaultEffects(Chronicle run, List<TimedFault> faults) {
        this.run = run;
        all = ListedFault.allOf(faults, run);
        last = all.subList(Math.max(0, all.size() - FAULTS_MAX), all.size());
        run.activities().stream()
                .filter(each -> each.kind() == Kind.ACCEPT)
                .forEach(each -> servers.add(each.machine()));
        for (CodePath path : run.attachments(CodePath.class)) {
            path.branches().forEach(step -> userClasses.add(step.line().frame().getClassName()));
        }
    }

    /** Adds the user's line to the notes of each fault whose description and experiments do not name it. */
    void addPlaces(Map<ListedFault, List<String>> notes) {
        for (ListedFault listed : last) {
            TimedFault line = listed.planned();
            if (line == null || namesItsLine(line.fault())) {
                continue;
            }
            InjectedFault fault = InjectedFault.of(line, run);
            List<String> lines = new ArrayList<>(notes.getOrDefault(listed, List.of()));
            requestInFlight(fault, FaultVariants.immediate(line.fault()).nodes())
                    .filter(call -> servers.contains(call.machine())
                            || (lines.isEmpty() && fault.victims().isEmpty()))
                    .filter(call -> lines.stream()
                            .noneMatch(note -> note.contains(call.origin().line())))
                    .ifPresent(call -> lines.add(run.nameOf(call.machine()) + " had a request in flight at "
                            + Places.callSite(call.origin()) + ": it " + new Places(run).action(call)));
            if (lines.isEmpty() && !notes.containsKey(listed)) {
                Observations.precedingCall(run, fault).ifPresent(lines::add);
            }
            notes.put(listed, lines);
        }
    }

    public static boolean namesItsLine(Fault fault) {
        return fault instanceof Fault.AtSite aimed
                && FaultVariants.waitsForStep(aimed)
                && !Step.Name.parse(aimed.site()).lines().isEmpty();
    }

    /** Returns the user's latest request in flight among the given machines. A server's request is nearer to the fault than its client's. */
    private Optional<Activity> requestInFlight(InjectedFault fault, List<Integer> nodes) {
        Map<List<Long>, Activity> open = new LinkedHashMap<>();
        for (Activity call : run.activities()) {
            if (call.time() <= fault.time() && call.kind().category() == Activity.Category.NETWORK) {
                List<Long> connection = List.of((long) call.machine(), (long) call.peer(), call.id());
                if (call.kind() == Kind.REQUEST) {
                    open.put(connection, call);
                } else if (call.time() < fault.time()) {
                    open.remove(connection);
                }
            }
        }
        return open.values().stream()
                .filter(call -> Stream.of(call.machine(), call.peer())
                                .filter(nodes::contains)
                                .count()
                        >= Math.min(2, nodes.size()))
                .filter(call -> call.id() != 0 && isOfUser(call) && !hasCrashedSince(call, fault.time()))
                .max(Comparator.comparing((Activity call) -> servers.contains(call.machine()))
                        .thenComparingInt(Activity::number));
    }

    private boolean isOfUser(Activity call) {
        return !call.origin().isIndirect()
                && call.origin().frames().stream().anyMatch(frame -> userClasses.contains(frame.getClassName()));
    }

    private boolean hasCrashedSince(Activity call, long until) {
        return run.events().stream()
                .filter(event ->
                        event.subject() == call.machine() && event.time() > call.time() && event.time() < until)
                .anyMatch(event -> event.isAnyOf(EventKind.CRASH, EventKind.START));
    }

    /** Lists the first exceptions in the servers' own code after each fault, except those that are already shown or that also preceded all faults. */
    Section exceptions(List<Activity> shown) {
        List<Observed> thrown = run.attachments(CodePath.class).stream()
                .filter(path -> servers.contains(path.machine()))
                .flatMap(path -> path.exceptions().stream().map(each -> new Observed(path.machine(), each)))
                .sorted(Comparator.comparingLong(each -> each.thrown.time))
                .toList();
        Set<String> seen = new TreeSet<>();
        Multiset<Long> perFault = TreeMultiset.create();
        List<Fact> facts = new ArrayList<>();
        for (Observed each : thrown) {
            long begun = all.stream()
                    .filter(fault -> fault.time() <= each.thrown.time)
                    .count();
            if (begun == 0) {
                seen.add(each.key());
            } else if (begun > all.size() - last.size()
                    && perFault.count(begun) < EXCEPTIONS_PER_FAULT
                    && !seen.contains(each.key())
                    && seen.add(each.key() + begun)) {
                perFault.add(begun);
                String text = run.nameOf(each.machine) + " " + FactFinder.describe(each.thrown);
                facts.add(new Fact(each.thrown.time, text, FactFinder.activitiesOf(each.thrown, run)));
            }
        }
        facts.removeIf(fact -> !Collections.disjoint(shown, fact.activities()));
        return new Section(
                Section.Kind.DIFFERENCES,
                "Exceptions after the "
                        + (all.size() == 1 ? "fault:" : all.size() == last.size() ? "faults:" : "last faults:"),
                facts.stream()
                        .flatMap(fact -> Lines.timedLines(fact.time(), fact.text()))
                        .toList(),
                facts.stream().flatMap(fact -> fact.activities().stream()).toList());
    }
}
