package dev.ariadne.sim.effects.compare;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Operation.Outcome;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Repetitions;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Settings;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which effects an operation may have. One run uses an object of this class. */
public final class Specification {
    /** A shared row that only names its last writer is claimed by one trial before the restart, and by one after it. */
    private static final int CLAIMING_TRIALS_MIN = 12;

    public final Settings settings;
    public final Learned learned;
    final Masks masks;
    private final ListMultimap<List<Integer>, Trial> byOrder;
    private final Map<Trial, Effect> effects = new HashMap<>();

    private final Supplier<KnownStates> states;
    private final Supplier<Counters> counters;
    private final Supplier<Dates> dates;
    private final Supplier<Numbering> numbering;
    private final Map<History, List<Effect>> permitted = new HashMap<>();
    private final Map<String, Boolean> histories = new HashMap<>();
    private final Set<String> ownedTables = new TreeSet<>();
    private final Multiset<String> claimedTables = HashMultiset.create();
    private final Set<String> writtenTables = new TreeSet<>();
    private final SetMultimap<Integer, String> results = TreeMultimap.create();

    /**
     * The masked result of a serial order.
     *
     * @param trial null if the result is extrapolated to more copies of a request than any trial has
     */
    public record Effect(
            Counts owned, Counts common, @Nullable Trial trial) {
        public Counts all() {
            return owned.plus(common);
        }
    }

    /** The facts about an operation that decide its permitted orders. */
    private record History(boolean isRace, List<Integer> prefix, List<Response> tail) {}

    private record Response(int step, Outcome outcome, String result) {}

    public Specification(Settings settings, Learned learned) {
        this(settings, learned, learned.masks.copy());
    }

    public Specification(Settings settings, Learned learned, Masks masks) {
        this.settings = settings;
        this.learned = learned;
        this.masks = masks;
        byOrder = Multimaps.index(learned.trials, trial -> trial.order);
        for (Trial trial : learned.trials) {
            trial.rows.forEach(row -> (row.isClaim() ? claimedTables : ownedTables).add(row.stored().table));
            writtenTables.addAll(trial.common.tables());
            trial.operation.attempts().forEach(attempt -> results.put(attempt.step, attempt.result));
        }
        writtenTables.addAll(ownedTables);
        states = Suppliers.memoize(() -> new KnownStates(learned, masks));
        dates = Suppliers.memoize(() -> new Dates(learned.trials));
        numbering = Suppliers.memoize(() -> new Numbering(learned));
        counters = Suppliers.memoize(() -> new Counters(learned, masks));
    }

    KnownStates states() {
        return states.get();
    }

    Counters counters() {
        return counters.get();
    }

    Dates dates() {
        return dates.get();
    }

    Numbering numbering() {
        return numbering.get();
    }

    public Effect effectOf(Trial trial) {
        return effects.computeIfAbsent(
                trial, any -> new Effect(maskOwned(trial.rows), maskCommon(trial.common), trial));
    }

    List<Effect> effectsOf(List<Integer> order) {
        return byOrder.get(order).stream().map(this::effectOf).toList();
    }

    public List<Trial> trialsOf(List<Integer> order) {
        return byOrder.get(order);
    }

    Trial firstTrialOf(int step, int copies) {
        return byOrder.get(Orders.repeated(step, copies)).get(0);
    }

    /** Returns the result of the steps before the given one, followed by copies of that step. */
    Effect after(int step, int copies) {
        return effectOf(firstTrialOf(step, copies));
    }

    Counts changeOf(int step) {
        return after(step, 1).all().minus(after(step, 0).all());
    }

    /** Returns the first step that writes the table of one of the places, or else the first step of all. */
    int firstWriterOf(Set<String> places) {
        return IntStream.range(0, settings.requests().size())
                .filter(step -> changeOf(step).tables().stream()
                        .anyMatch(table -> places.stream().anyMatch(place -> (place + ".").startsWith(table + "."))))
                .findFirst()
                .orElse(0);
    }

    /** Returns whether the repetition of a request can have a further effect. */
    public boolean accumulates(int step) {
        return effectsOf(Orders.repeated(step, 2)).stream()
                .anyMatch(twice -> !twice.all().equals(after(step, 1).all()));
    }

    /** Returns whether a request leaves the data as it is in every order. */
    boolean neverChangesData(int step) {
        return learned.trials.stream()
                .filter(trial -> trial.order.contains(step))
                .allMatch(trial -> {
                    List<Effect> without = effectsOf(
                            trial.order.stream().filter(other -> other != step).toList());
                    return without.isEmpty()
                            || without.stream()
                                    .anyMatch(each ->
                                            each.all().equals(effectOf(trial).all()));
                });
    }

    /** Returns whether any request writes a table without faults. Only error handlers write the other tables. */
    boolean writes(String table) {
        return writtenTables.contains(table);
    }

    /**
     * Returns whether a table records the requests, as an audit log or a ledger does. Requests only append to it. Either several requests do so in
     * addition to their other work, or a repetition does so although it has no other effect.
     */
    boolean isHistory(String table) {
        return histories.computeIfAbsent(table, any -> {
            List<Integer> steps = Orders.upTo(settings.requests().size());
            List<Integer> writers = steps.stream()
                    .filter(step -> changeOf(step).tables().contains(table)
                            && changeOf(step).tables().size() > 1)
                    .toList();

            return isOnlyAppended(table)
                    && (writers.size() > 1
                            || writers.stream()
                                    .anyMatch(step -> after(step, 2)
                                            .all()
                                            .minus(after(step, 1).all())
                                            .tables()
                                            .equals(Set.of(table))));
        });
    }

    boolean isOnlyAppended(String table) {
        return Orders.upTo(settings.requests().size()).stream()
                .map(this::changeOf)
                .allMatch(change -> change.rows()
                        .filter(row -> row.table().equals(table))
                        .allMatch(row -> row.isWhole() && change.get(row).signum() > 0));
    }

    /** The row of a process that has handled only one operation seems to belong to that operation. */
    private boolean isCompared(Snapshot.Owned row) {
        String table = row.stored().table;
        return row.isClaim()
                ? claimedTables.count(table) >= CLAIMING_TRIALS_MIN
                : ownedTables.contains(table) || !learned.skipped.containsKey(table);
    }

    /** Returns the rows that count. The copies of an idempotent request may differ in masked values, such as a nonce. */
    List<Snapshot.Owned> compared(List<Snapshot.Owned> rows) {
        List<Snapshot.Owned> compared = Lists.newArrayList(Iterables.filter(rows, this::isCompared));
        Repetitions.removeFrom(
                compared,
                Snapshot.Owned::stored,
                row -> masks.apply(row.renamed()).cells());
        return compared;
    }

    public Counts maskOwned(List<Snapshot.Owned> rows) {
        return Counts.of(compared(rows).stream().map(row -> masks.apply(row.renamed())));
    }

    /** Returns the common data that is compared. */
    public Counts maskCommon(Counts common) {
        return common.filter(row -> !isSkipped(row))
                .map(row -> learned.summed.contains(row.place()) ? Learned.asTotal(row) : masks.apply(row));
    }

    private boolean isSkipped(Row common) {
        return learned.skipped.containsKey(common.place()) || learned.skipped.containsKey(common.table());
    }

    /** Returns whether any request changes a place of the common data without faults. */
    boolean isWritten(String place) {
        return learned.trials.stream()
                .anyMatch(
                        trial -> trial.common.rows().anyMatch(row -> row.place().equals(place)));
    }

    /** Returns the steps that an operation has sent more often than any of its permitted orders. */
    List<Integer> stepsWithUnlearnedCopies(Operation operation) {
        List<Integer> steps = new ArrayList<>(operation.stepsOfTail());
        steps.removeIf(step -> permittedFor(operation).stream()
                .flatMap(effect -> Stream.ofNullable(effect.trial))
                .anyMatch(trial -> Collections.frequency(trial.order, step)
                        >= operation.copiesOf(step).size()));
        return steps;
    }

    /** Returns the results that a request has had in any order. */
    Set<String> resultsOf(int step) {
        return results.get(step);
    }

    /** Returns whether the service says that the request has taken effect: it acknowledges it, or responds as it does to a repetition. */
    boolean confirms(Attempt attempt) {
        return attempt.isAcknowledged()
                || effectsOf(Orders.repeated(attempt.step, 2)).stream()
                        .map(twice -> Objects.requireNonNull(twice.trial)
                                .operation
                                .attempts()
                                .get(attempt.step + 1))
                        .anyMatch(again -> again.result.equals(attempt.result));
    }

    /** Returns the results of the orders with every acknowledged request of the operation, and with any of its other requests. */
    List<Effect> permittedFor(Operation operation) {
        History history = new History(
                operation.isRace,
                Operation.stepsOf(operation.prefix),
                operation.tail.stream()
                        .map(each -> new Response(each.step, each.outcome, each.result))
                        .toList());
        return permitted.computeIfAbsent(
                history,
                any -> Stream.concat(
                                learned.trials.stream()
                                        .filter(trial -> permits(operation, trial))
                                        .map(this::effectOf),
                                extrapolate(operation))
                        .toList());
    }

    private boolean permits(Operation operation, Trial trial) {
        int length = operation.prefix.size();
        List<Attempt> serial = trial.operation.attempts();
        if (serial.size() < length
                || !trial.order.subList(0, length).equals(Operation.stepsOf(operation.prefix))
                || !serial.subList(0, length).stream().allMatch(Attempt::isAcknowledged)) {
            return false;
        }
        return IntStream.range(0, settings.requests().size()).allMatch(step -> {
            List<Attempt> sent = operation.copiesOf(step);
            List<Attempt> copies = serial.stream()
                    .skip(length)
                    .filter(each -> each.step == step)
                    .toList();
            long acknowledged = sent.stream().filter(Attempt::isAcknowledged).count();
            // A retry that is rejected as a duplicate claims that the first attempt has taken effect.
            boolean isClaimed = !operation.isRace
                    && !sent.isEmpty()
                    && sent.get(0).outcome == Outcome.FAILED
                    && sent.stream().skip(1).anyMatch(retry -> retry.outcome == Outcome.REJECTED && confirms(retry));
            return copies.size() <= sent.size()
                    && copies.size() >= Math.max(acknowledged, isClaimed ? 1 : 0)
                    && (acknowledged == 0 || copies.stream().anyMatch(Attempt::isAcknowledged));
        });
    }

    /** Returns the number of copies of a request that the trials do not cover. Only a workload that retries by itself has any. */
    int unlearnedCopies(Operation operation) {
        int step = operation.prefix.size();
        return operation.isRace || !byOrder.containsKey(Orders.repeated(step, Orders.COPIES_MAX))
                ? 0
                : Math.max(0, operation.copiesOf(step).size() - Orders.COPIES_MAX);
    }

    private Stream<Effect> extrapolate(Operation operation) {
        return IntStream.rangeClosed(1, unlearnedCopies(operation)).mapToObj(more -> {
            Effect last = after(operation.prefix.size(), Orders.COPIES_MAX);
            Effect previous = after(operation.prefix.size(), Orders.COPIES_MAX - 1);
            return new Effect(
                    last.owned.plus(last.owned.minus(previous.owned).times(more)),
                    last.common.plus(last.common.minus(previous.common).times(more)),
                    null);
        });
    }
}
