package dev.ariadne.sim.junit;

import java.lang.reflect.Field;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.statistics.StatisticsCollector;
import net.jqwik.api.statistics.StatisticsCoverage;
import net.jqwik.engine.hooks.statistics.StatisticsCollectorImpl;
import org.jspecify.annotations.Nullable;

/** Passes the statistics of each try to jqwik, and discards those of other runs, such as the warm-up and the runs of a report. */
final class PropertyStatistics {
    private final Store<Map<String, StatisticsCollector>> collectors = Store.get(StatisticsCollectorImpl.COLLECTORS_ID);

    /** The first value of each class and text. Each run can have its own copy of an enum or a record, and the copies are not equal. */
    private final Map<List<String>, Object> values = new HashMap<>();

    private volatile boolean isCollecting;

    /** Performs runs whose statistics do not count, except for those that it passes to {@link #collecting}. */
    <T> T withRuns(Supplier<T> runs) {
        Map<String, StatisticsCollector> real = collectors.get();
        collectors.update(any -> new AbstractMap<>() {
            @Override
            public StatisticsCollector get(Object label) {
                return new Collector(isCollecting ? real.get(label) : null);
            }

            @Override
            public Set<Entry<String, StatisticsCollector>> entrySet() {
                return real.entrySet();
            }
        });
        try {
            return runs.get();
        } finally {
            collectors.update(any -> real);
        }
    }

    /** Performs the run of a try. */
    <T> T collecting(Supplier<T> run) {
        isCollecting = true;
        try {
            return run.get();
        } finally {
            isCollecting = false;
        }
    }

    /** @param given null for a single null value */
    private @Nullable Object[] firstCopies(@Nullable Object @Nullable [] given) {
        List<@Nullable Object> all = new ArrayList<>();
        for (Object value : given == null ? new Object[1] : given) {
            all.add(
                    value == null
                            ? null
                            : values.computeIfAbsent(
                                    List.of(value.getClass().getName(), value.toString()), key -> value));
        }
        return all.toArray();
    }

    /** Returns the copy of an enum constant that the code of a loader sees now. Returns any other value unchanged. */
    private static @Nullable Object constantIn(ClassLoader loader, @Nullable Object value) {
        if (!(value instanceof Enum<?> constant)) {
            return value;
        }
        try {
            Field field =
                    loader.loadClass(constant.getDeclaringClass().getName()).getField(constant.name());
            field.setAccessible(true);
            return field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private final class Collector implements StatisticsCollector {
        private final @Nullable StatisticsCollector real;

        Collector(@Nullable StatisticsCollector real) {
            this.real = real;
        }

        @Override
        public StatisticsCollector collect(@Nullable Object @Nullable ... given) {
            if (real != null) {
                real.collect(firstCopies(given));
            }
            return this;
        }

        @Override
        public void coverage(Consumer<StatisticsCoverage> checker) {
            if (real != null) {
                real.coverage(coverage -> checker.accept(new FirstCopies(coverage)));
            }
        }
    }

    private final class FirstCopies implements StatisticsCoverage {
        private final StatisticsCoverage real;

        FirstCopies(StatisticsCoverage real) {
            this.real = real;
        }

        @Override
        public CoverageChecker check(Object... given) {
            return real.check(firstCopies(given));
        }

        @Override
        public CoverageChecker checkQuery(Predicate<? super List<?>> query) {
            ClassLoader loader = query.getClass().getClassLoader();
            return real.checkQuery(given -> {
                List<@Nullable Object> copies = new ArrayList<>();
                given.forEach(value -> copies.add(constantIn(loader, value)));
                return query.test(copies);
            });
        }

        @Override
        public CoverageChecker checkPattern(String regex) {
            return real.checkPattern(regex);
        }
    }
}
