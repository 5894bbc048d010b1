package races;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.workload.Concurrently;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The programs of {@link CollectionRacesTest}. In each case, two threads call one collection without synchronization. */
public final class CollectionCalls {
    private static final DayOfWeek PRESENT = DayOfWeek.MONDAY;
    private static final DayOfWeek ABSENT = DayOfWeek.FRIDAY;
    static final List<Case<?>> CASES = cases();

    private CollectionCalls() {}

    enum Outcome {
        NO_RACE,
        HARMLESS,
        HARMFUL
    }

    private record Account(int id) {}

    record Case<T>(String name, Outcome outcome, Supplier<T> create, Consumer<T> one, Consumer<T> other) {
        void run(boolean isReversed) throws Exception {
            T shared = create.get();
            Concurrently.run(
                    () -> {
                        Thread.sleep(isReversed ? 500 : 100);
                        one.accept(shared);
                    },
                    () -> {
                        Thread.sleep(isReversed ? 100 : 500);
                        other.accept(shared);
                    });
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** The argument selects the case and the order of its threads. */
    public static void main(String[] arguments) throws Exception {
        int number = Integer.parseInt(arguments[0]);
        CASES.get(number / 2).run(number % 2 == 1);
        System.out.println("finished");
        Thread.sleep(Long.MAX_VALUE);
    }

    private static List<Case<?>> cases() {
        List<Case<?>> all = new ArrayList<>();
        for (Supplier<Map<DayOfWeek, Integer>> type : List.<Supplier<Map<DayOfWeek, Integer>>>of(
                HashMap::new,
                LinkedHashMap::new,
                TreeMap::new,
                IdentityHashMap::new,
                WeakHashMap::new,
                () -> new EnumMap<>(DayOfWeek.class))) {
            String name = type.get().getClass().getSimpleName();
            all.add(onMap(name + " updates", Outcome.HARMLESS, type, CollectionCalls::update));
            all.add(onMap(name + " insertion", Outcome.HARMFUL, type, map -> map.put(ABSENT, 1)));
        }
        all.add(onMap("merge", Outcome.HARMFUL, HashMap::new, map -> map.merge(PRESENT, 1, Integer::sum)));
        all.add(onMap("compute", Outcome.HARMFUL, TreeMap::new, map -> map.compute(PRESENT, (day, old) -> old + 1)));
        all.add(onMap(
                "computeIfPresent",
                Outcome.HARMFUL,
                HashMap::new,
                map -> map.computeIfPresent(PRESENT, (day, old) -> old + 1)));
        all.add(onMap("put after get", Outcome.HARMFUL, HashMap::new, map -> map.put(PRESENT, map.get(PRESENT) + 1)));
        all.add(new Case<Map<String, Integer>>(
                "updates of different keys",
                Outcome.HARMLESS,
                () -> new HashMap<>(Map.of("a", 0, "b", 0)),
                map -> map.merge("a", 1, Integer::sum),
                map -> map.put("b", map.get("b") + 1)));
        Account account = new Account(1);
        all.add(onKeys("equal strings", Outcome.HARMFUL, "a", new String("a".toCharArray())));
        all.add(onKeys("equal longs", Outcome.HARMFUL, 1L << 32, 1L << 32));
        all.add(onKeys("longs with one hash code", Outcome.HARMLESS, 1L << 32, 1L));
        all.add(onKeys("one record", Outcome.HARMFUL, account, account));
        all.add(onKeys("different records", Outcome.HARMLESS, account, new Account(2)));
        all.add(onMap("removal", Outcome.HARMFUL, HashMap::new, map -> map.remove(PRESENT)));
        all.add(onMap("restored size", Outcome.HARMFUL, HashMap::new, map -> {
            map.put(ABSENT, 1);
            map.remove(ABSENT);
        }));
        all.add(onMap("insertion between updates on one line", Outcome.HARMFUL, HashMap::new, map -> {
            for (DayOfWeek day : List.of(PRESENT, ABSENT, PRESENT)) {
                map.put(day, 1);
            }
        }));
        all.add(onMap(
                "insertion after a nested call",
                Outcome.HARMFUL,
                HashMap::new,
                map -> map.computeIfAbsent(
                        ABSENT, day -> new HashMap<DayOfWeek, Integer>().merge(day, 1, Integer::sum))));
        all.add(onMap(
                "failed insertion",
                Outcome.HARMLESS,
                HashMap::new,
                map -> assertThatThrownBy(() -> map.computeIfAbsent(ABSENT, day -> Integer.valueOf(day.name())))
                        .isInstanceOf(NumberFormatException.class)));
        all.add(onMap("eviction", Outcome.HARMFUL, CollectionCalls::mapOfOneEntry, map -> map.put(ABSENT, 1)));
        all.add(new Case<>(
                "update of an LRU cache",
                Outcome.HARMFUL,
                () -> filled(new LinkedHashMap<>(4, 1, true)),
                map -> map.put(PRESENT, 1),
                map -> map.put(PRESENT, 2)));
        all.add(new Case<>(
                "resize for an existing key",
                Outcome.HARMFUL,
                CollectionCalls::overfullMap,
                map -> map.computeIfAbsent(0, key -> key),
                map -> assertThat(map.get(1)).isOne()));

        for (Supplier<Collection<DayOfWeek>> type : List.<Supplier<Collection<DayOfWeek>>>of(
                () -> new HashSet<>(List.of(PRESENT)),
                () -> new TreeSet<>(List.of(PRESENT)),
                () -> EnumSet.of(PRESENT))) {
            String name = type.get().getClass().getSimpleName();
            all.add(new Case<>(
                    name + " with the element",
                    Outcome.HARMLESS,
                    type,
                    set -> set.add(PRESENT),
                    set -> set.add(PRESENT)));
            all.add(new Case<>(
                    name + " without the element",
                    Outcome.HARMFUL,
                    type,
                    set -> set.add(ABSENT),
                    set -> set.add(PRESENT)));
        }
        Supplier<List<Integer>> list = () -> new ArrayList<>(List.of(2, 1));
        all.add(new Case<>("set", Outcome.NO_RACE, list, each -> each.set(0, 3), each -> each.set(1, 3)));
        all.add(new Case<>("sort", Outcome.HARMFUL, list, each -> each.sort(null), each -> each.set(1, 3)));
        all.add(new Case<>(
                "empty queue",
                Outcome.HARMLESS,
                ArrayDeque<Integer>::new,
                queue -> queue.poll(),
                queue -> queue.poll()));
        all.add(new Case<>(
                "queue", Outcome.HARMFUL, ArrayDeque<Integer>::new, queue -> queue.add(1), queue -> queue.poll()));
        return all;
    }

    /** Each thread updates the existing entry of its key. */
    private static Case<?> onKeys(String name, Outcome outcome, Object one, Object other) {
        Map<Object, Integer> entries = new HashMap<>(Map.of(one, 0));
        entries.put(other, 0);
        return new Case<Map<Object, Integer>>(
                "updates of " + name,
                outcome,
                () -> new HashMap<>(entries),
                map -> map.merge(one, 1, Integer::sum),
                map -> map.merge(other, 1, Integer::sum));
    }

    /** The other thread replaces and reads the value of an existing key. */
    private static Case<?> onMap(
            String name,
            Outcome outcome,
            Supplier<Map<DayOfWeek, Integer>> type,
            Consumer<Map<DayOfWeek, Integer>> calls) {
        return new Case<>(name, outcome, () -> filled(type.get()), calls, map -> {
            map.replace(PRESENT, 5);
            var unused = map.get(PRESENT);
        });
    }

    private static Map<DayOfWeek, Integer> filled(Map<DayOfWeek, Integer> map) {
        map.put(PRESENT, 0);
        return map;
    }

    private static void update(Map<DayOfWeek, Integer> map) {
        map.put(PRESENT, 1);
        map.putIfAbsent(PRESENT, 2);
        map.computeIfAbsent(PRESENT, day -> 3);

        map.remove(ABSENT);
    }

    private static Map<DayOfWeek, Integer> mapOfOneEntry() {
        return new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<DayOfWeek, Integer> eldest) {
                return size() > 1;
            }
        };
    }

    /** Unlike {@code put}, {@code computeIfAbsent} leaves the resize to the next call. */
    private static Map<Integer, Integer> overfullMap() {
        Map<Integer, Integer> map = new HashMap<>();
        IntStream.range(0, 13).forEach(key -> map.computeIfAbsent(key, same -> same));
        return map;
    }
}
