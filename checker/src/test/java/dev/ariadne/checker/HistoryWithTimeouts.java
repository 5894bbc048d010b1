package dev.ariadne.checker;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Generates a history in which some operations time out, and then take effect late or never. */
public final class HistoryWithTimeouts {
    public record Request(String function, @Nullable Object input) {}

    /** A generator of requests, and a sequential implementation of the object. */
    public interface Subject {
        Request request(Random random, long unique);

        @Nullable
        Object apply(Random random, Request request);
    }

    private static final class Open {
        final Request request;
        final int id;
        boolean isApplied;

        @Nullable
        Object output;

        Open(Request request, int id) {
            this.request = request;
            this.id = id;
        }
    }

    private HistoryWithTimeouts() {}

    /** @param timeouts the share of operations that time out */
    public static History of(Subject subject, long seed, int operations, int clients, double timeouts) {
        Random random = new Random(seed);
        Recorder recorder = new Recorder();
        @Nullable Open[] open = new Open[clients];
        long[] processes = new long[clients];
        Arrays.setAll(processes, client -> client);
        List<Request> late = new ArrayList<>();
        int invoked = 0;
        for (int completed = 0; completed < operations; ) {
            if (!late.isEmpty() && random.nextInt(10 * clients) == 0) {
                subject.apply(random, late.remove(0));
            }
            int client = random.nextInt(clients);
            Open call = open[client];
            if (call == null) {
                if (invoked < operations) {
                    Request request = subject.request(random, ++invoked);
                    open[client] = new Open(
                            request, recorder.invoke(processes[client], "k", request.function, request.input, 0));
                }
            } else if (!call.isApplied && random.nextDouble() >= timeouts) {
                call.isApplied = true;
                call.output = subject.apply(random, call.request);
            } else {
                recorder.complete(call.id, call.isApplied ? Outcome.OK : Outcome.UNKNOWN, call.output, 0);
                if (!call.isApplied) {
                    processes[client] += clients;
                    if (random.nextBoolean()) {
                        late.add(call.request);
                    }
                }
                open[client] = null;
                completed++;
            }
        }
        return recorder.history();
    }

    /** Returns a queue in which the given share of dequeues skips, loses, repeats or overlooks an element. */
    public static Subject queue(double faults) {
        List<Object> elements = new ArrayList<>();
        return new Subject() {
            @Override
            public Request request(Random random, long unique) {
                return random.nextInt(5) < 2 ? new Request("enqueue", unique) : new Request("dequeue", null);
            }

            @Override
            public @Nullable Object apply(Random random, Request request) {
                if (request.input != null) {
                    elements.add(request.input);
                    return null;
                }
                if (elements.isEmpty()) {
                    return null;
                }
                return switch (random.nextDouble() < faults ? random.nextInt(6) : -1) {
                    case -1 -> elements.remove(0);
                    case 0 -> elements.get(0);
                    case 1 -> elements.remove(elements.size() - 1);
                    case 2 -> {
                        elements.remove(0);
                        yield null;
                    }
                    default -> null;
                };
            }
        };
    }

    /** Returns a set in which the given share of reads is wrong about one element. */
    public static Subject set(int size, double faults) {
        Set<Object> elements = new LinkedHashSet<>();
        return new Subject() {
            @Override
            public Request request(Random random, long unique) {
                String function = List.of("read", "add", "remove").get(random.nextInt(3));
                return new Request(function, function.equals("read") ? null : (Object) (long) random.nextInt(size));
            }

            @Override
            public @Nullable Object apply(Random random, Request request) {
                if (request.input != null) {
                    boolean changed = request.function.equals("add")
                            ? elements.add(request.input)
                            : elements.remove(request.input);
                    return random.nextInt(4) == 0 ? changed : null;
                }
                Set<Object> seen = new LinkedHashSet<>(elements);
                Object wrong = (long) random.nextInt(size);
                if (random.nextDouble() < faults && !seen.remove(wrong)) {
                    seen.add(wrong);
                }
                return seen;
            }
        };
    }

    /** Returns registers that hold up to {@code values} values. The given share of reads returns the previous value. */
    public static Subject registers(int registers, int values, double faults) {
        Map<Object, Object> current = new HashMap<>();
        Map<Object, Object> previous = new HashMap<>();
        return new Subject() {
            @Override
            public Request request(Random random, long unique) {
                List<Object> steps = new ArrayList<>();
                for (int i = random.nextInt(3); i < 3; i++) {
                    Object register = (long) random.nextInt(registers);
                    steps.add(
                            random.nextBoolean()
                                    ? Arrays.asList("r", register, null)
                                    : List.of("w", register, (long) random.nextInt(values)));
                }
                return new Request("txn", steps);
            }

            @Override
            public Object apply(Random random, Request request) {
                List<Object> results = new ArrayList<>();
                for (Object each : (List<?>) request.input) {
                    List<?> step = (List<?>) each;
                    Object register = step.get(1);
                    if (step.get(2) != null) {
                        previous.put(register, current.put(register, step.get(2)));
                    }
                    boolean isStale = step.get(2) == null && random.nextDouble() < faults;
                    results.add(Arrays.asList(step.get(0), register, (isStale ? previous : current).get(register)));
                }
                return results;
            }
        };
    }

    /** Returns a string whose read number {@code staleRead} repeats the result of the read {@code age} reads earlier. */
    public static Subject string(int staleRead, int age) {
        StringBuilder text = new StringBuilder();
        List<String> reads = new ArrayList<>();
        return new Subject() {
            @Override
            public Request request(Random random, long unique) {
                int kind = random.nextInt(10);
                return kind < 4 ? new Request("get", null) : new Request(kind == 4 ? "put" : "append", unique + ",");
            }

            @Override
            public @Nullable Object apply(Random random, Request request) {
                if (request.input == null) {
                    reads.add(reads.size() == staleRead ? reads.get(staleRead - age) : text.toString());
                    return reads.get(reads.size() - 1);
                }
                text.setLength(request.function.equals("put") ? 0 : text.length());
                text.append(request.input);
                return null;
            }
        };
    }
}
