package dev.ariadne.sim.effects.rows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes the snapshots of one run, and establishes its shared rows. */
public final class Observer {
    /** A service gets this many seconds to handle its first operation, and a store to become readable. */
    private static final int ATTEMPTS = 60;

    public final StoreReader reader;
    private final Settings settings;
    private final Service service;
    private boolean hasSucceeded;
    private StoreReader.Reading latest = new StoreReader.Reading(List.of(), List.of());

    /** The shared rows including those of the further databases, or none if there were no such rows. */
    private List<StoredRow> sharedOfAll = List.of();

    public SharedRows sharedRows = new SharedRows(List.of(), Map.of(), List.of());

    private @Nullable KeyCounters keyCounters;

    /** Treats the current rows as shared. */
    public Observer(Settings settings, Service service) {
        this.settings = settings;
        this.service = service;
        reader = new StoreReader(settings);
        share(List.of());
    }

    public Snapshot snapshot() {
        latest = whenReadable(reader::read);
        return new Snapshot(reader, sharedRows, latest.usual());
    }

    /** Returns the latest snapshot together with the rows of the {@code FurtherDatabases}, or nothing if they have no rows. */
    public Optional<Snapshot> withFurtherDatabases(List<Row> learned) {
        return latest.further().isEmpty() && sharedOfAll.isEmpty()
                ? Optional.empty()
                : Optional.of(new Snapshot(
                        reader,
                        new SharedRows(
                                sharedOfAll.isEmpty() ? sharedRows.rows : sharedOfAll, settings.constants(), learned),
                        latest.all()));
    }

    private <T> T whenReadable(Supplier<T> reading) {
        reader.operationsByUuid.putAll(service.idsByUuid());
        for (int attempt = 1; ; attempt++) {
            try {
                return reading.get();
            } catch (IllegalStateException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                service.idle(Duration.ofMillis(1_009)); // a prime, which avoids the period of a job that takes a lock
            }
        }
    }

    /** Runs two operations up to each write, and returns the second ones. They create the rows that all operations use, such as a tag, which then have no single owner. */
    public List<Operation> prime() {
        List<Operation> seconds = new ArrayList<>();
        List<Request> requests = settings.requests();
        for (int length = 1; length <= requests.size(); length++) {
            if (requests.get(length - 1).isWrite() || length == requests.size()) {
                complete(length);
                seconds.add(complete(length));
            }
        }
        hasSucceeded = true;
        return seconds;
    }

    private Operation complete(int length) {
        return complete(operation -> service.advance(operation, Orders.upTo(length)));
    }

    /** Tries new operations until one succeeds. The function sends the requests of an operation, and returns the text of its failure. */
    public Operation complete(Function<Operation, Optional<String>> requests) {
        for (int attempt = 1; ; attempt++) {
            Operation operation = service.newOperation();
            operation.isPriming = true;
            Optional<String> failure = requests.apply(operation);
            if (failure.isEmpty()) {
                return operation;
            } else if (attempt >= ATTEMPTS / 5) {
                throw new IllegalStateException(describeFailure(operation, failure.get()));
            }
            service.idle(Duration.ofSeconds(attempt));
        }
    }

    /** The result precedes the request, because the first notice of a failure has only the beginning of this text. */
    private String describeFailure(Operation operation, String failure) {
        Operation.Attempt failed =
                operation.tail.isEmpty() ? new Operation.Attempt(0, 0) : operation.tail.get(operation.tail.size() - 1);
        return "The effects of " + settings.workload() + " cannot be checked, because a request " + failed.result
                + " without faults"
                + (hasSucceeded
                        ? ", although it succeeded at first. If it has used up a stock or a quota, raise that limit"
                        : "")
                + (failed.step > 0 ? ". If it needs the background work of an earlier request, add eventually()" : "")
                + ":\n" + failure
                + (failed.wholeResponse.isEmpty() ? "" : "\nThe whole response:\n" + failed.wholeResponse);
    }

    /** Returns the current versions of all rows. */
    public List<StoredRow> rows() {
        return whenReadable(reader::read).all();
    }

    /** Makes the rows without an owner shared, and returns the rows with an owner. */
    public Counts share(List<Row> learned) {
        Snapshot now = snapshot();
        keyCounters = new KeyCounters(now);
        withFurtherDatabases(List.of())
                .ifPresent(all -> sharedOfAll =
                        Stream.concat(all.shared.stream(), all.unowned.stream()).toList());
        sharedRows = new SharedRows(
                Stream.concat(now.shared.stream(), now.unowned.stream()).toList(), settings.constants(), learned);
        return snapshot().allOwned(); // these rows use the new names
    }

    public KeyCounters keyCounters() {
        return Objects.requireNonNull(keyCounters);
    }
}
