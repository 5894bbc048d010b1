package dev.ariadne.sim.effects.compare;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.learn.Learner;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Operation.Outcome;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.effects.rows.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A service with tables in memory and a clock of its own, so that a test of the rules needs no simulation. */
final class FakeService implements Service {
    final List<ToIntFunction<Operation>> handlers = new ArrayList<>();
    final List<String> ignored = new ArrayList<>();
    final List<String> compensated = new ArrayList<>();

    /** The statuses of rejections that the script accepts. */
    final List<Integer> accepted = new ArrayList<>();

    final Random random;
    final List<Runnable> atRestart = new ArrayList<>();
    String process;

    /** The steps that are GET requests, and the body of the current response. */
    final List<Integer> reads = new ArrayList<>();

    String body = "";
    String headers = "";

    /** Whether the current request should misbehave. */
    boolean isHit;

    /** The faults that explain the hits. */
    Disturbance disturbance = Disturbance.FAULTS;

    /** Whether a hit request races with a copy that precedes it. */
    boolean races;

    private Runnable afterCommit = () -> {};
    private final ListMultimap<String, Map<String, Object>> tables = LinkedListMultimap.create();
    private final TreeMap<Long, Runnable> timers = new TreeMap<>();
    private long now;
    private int operations;
    private long events;

    FakeService(long seed, Consumer<FakeService> program) {
        random = new Random(seed);
        restart();
        program.accept(this);
    }

    /** Learns a program, and checks twelve operations on another instance. The last request of every fifth operation is hit. */
    static EffectsCheck.Result check(Consumer<FakeService> program) {
        FakeService reference = new FakeService(1, program);
        Learned learned = Learner.learn(reference.settings(), reference);
        FakeService service = new FakeService(2, program);
        EffectsCheck check = new EffectsCheck(service.settings(), service, () -> learned);
        List<Operation> load = new ArrayList<>();
        int last = service.handlers.size() - 1;
        for (int number = 1; number <= 12; number++) {
            Operation operation = service.newOperation();
            service.advance(operation, Orders.upTo(last));
            if (service.races && number % 5 == 0) {
                operation.isRace = true;
                service.send(operation, List.of(last));
            }
            service.isHit = number % 5 == 0;
            service.send(operation, List.of(last));
            service.isHit = false;
            load.add(operation);
        }
        return check.finish(load, Duration.ofMinutes(10));
    }

    Settings settings() {
        List<Request> requests = Orders.upTo(handlers.size()).stream()
                .map(step -> reads.contains(step)
                        ? new Request("GET /" + step, false, Set.of())
                        : new Request("POST /" + step, true, Set.copyOf(Orders.upTo(step))))
                .toList();
        DataStore store = () -> tables.keySet().stream()
                .filter(name -> !name.equals("topic"))
                .map(name -> switch (name) {
                    case "provider" -> Table.ofRequests(name, tables.get(name));
                    case "stub" -> Table.ofRequests(name, tables.get(name)).withOrigin(Table.Origin.STUB);
                    case "billing.invoice" ->
                        Table.of(name, tables.get(name)).withKey("id").withOrigin(Table.Origin.FURTHER_DATABASE);
                    default -> Table.of(name, tables.get(name)).withKey("id");
                })
                .toList();
        return new Settings(
                "user",
                requests,
                ImmutableMap.of("db", store, "kafka", () -> List.of(Table.ofMessages("topic", tables.get("topic")))),
                Map.of(),
                List.of("app1", "app2"),
                ignored,
                compensated,
                Duration.ofSeconds(400));
    }

    /** Adds a request that always returns 200. */
    void handle(Consumer<String> handler) {
        handlers.add(operation -> {
            handler.accept(operation.id);
            return 200;
        });
    }

    /** Adds a row with the given names and values. A row of a table gets a random key. */
    Map<String, Object> insert(String table, Object... cells) {
        Map<String, Object> row = new LinkedHashMap<>();
        if (!table.matches("topic|provider|stub")) {
            row.put("id", new UUID(random.nextLong(), random.nextLong()));
        }
        for (int i = 0; i < cells.length; i += 2) {
            row.put((String) cells[i], cells[i + 1]);
        }
        tables.put(table, row);
        return row;
    }

    boolean has(String table, Object value) {
        return tables.get(table).stream().anyMatch(row -> row.containsValue(value));
    }

    /** Returns the first row of a table that contains a value, without its key. */
    String jsonOf(String table, Object value) {
        return tables.get(table).stream()
                .filter(row -> row.containsValue(value))
                .limit(1)
                .flatMap(row -> row.entrySet().stream())
                .filter(cell -> !cell.getKey().equals("id") && cell.getValue() != null)
                .map(cell -> "\"" + cell.getKey() + "\": \"" + cell.getValue() + "\"")
                .collect(Collectors.joining(", ", "{", "}"));
    }

    static void add(Map<String, Object> account, int amount) {
        account.put("balance", (int) account.get("balance") + amount);
    }

    void after(int seconds, Runnable action) {
        timers.put(++now + Duration.ofSeconds(seconds).toNanos(), action);
    }

    @Override
    public Operation newOperation() {
        return new Operation("user-" + (10_000 + ++operations));
    }

    @Override
    public Map<String, String> idsByUuid() {
        return IntStream.rangeClosed(10_001, 10_000 + operations)
                .boxed()
                .collect(Collectors.toMap(String::valueOf, number -> "user-" + number));
    }

    @Override
    public Optional<String> advance(Operation operation, List<Integer> steps) {
        for (int step : steps) {
            send(operation, List.of(step));
            if (!operation.tail.get(0).isAcknowledged()) {
                return Optional.of(operation.tail.get(0).result);
            }
            operation.extendPrefix();
        }
        return Optional.empty();
    }

    @Override
    public void send(Operation operation, List<Integer> steps) {
        for (int step : steps) {
            operation.tail.add(read(operation, step));
        }
    }

    @Override
    public Attempt read(Operation operation, int step) {
        Attempt attempt = new Attempt(step, now);
        body = "";
        int status = handlers.get(step).applyAsInt(operation);
        attempt.outcome = status < 300 || accepted.contains(status)
                ? Outcome.ACKNOWLEDGED
                : status < 500 ? Outcome.REJECTED : Outcome.FAILED;
        attempt.result = "returned " + status;
        attempt.body = body;
        attempt.wholeResponse = headers;
        events += 100;
        return attempt;
    }

    @Override
    public void follow(Operation operation, int step, Duration wait, Runnable listener) {
        afterCommit = listener;
        advance(operation, List.of(step));
        listener.run();
        idle(wait);
        afterCommit = () -> {};
    }

    /** Lets a handler show its rows so far, as a commit does. */
    void commit() {
        afterCommit.run();
    }

    @Override
    public <T> T unplanned(Supplier<T> work) {
        return work.get();
    }

    @Override
    public Disturbance disturbance() {
        return disturbance;
    }

    @Override
    public void idle(Duration time) {
        long end = now + time.toNanos();
        while (!timers.isEmpty() && timers.firstKey() <= end) {
            now = timers.firstKey();
            timers.pollFirstEntry().getValue().run();
            commit();
        }
        now = end;
    }

    @Override
    public long events() {
        return events;
    }

    @Override
    public void hasLearned(double share) {}

    @Override
    public void restart() {
        atRestart.forEach(Runnable::run);
        process = "worker-" + random.nextInt(1_000_000);
    }
}
