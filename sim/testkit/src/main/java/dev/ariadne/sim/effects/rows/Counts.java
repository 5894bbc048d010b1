package dev.ariadne.sim.effects.rows;

import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An immutable multiset whose counts can be negative or fractional. No entry is zero. */
public record Counts(Map<Row, BigDecimal> entries) implements Serializable {
    public static final Counts NONE = new Counts(Map.of());

    public static Counts of(Stream<Row> rows) {
        return sum(rows.map(row -> Map.entry(row, BigDecimal.ONE)));
    }

    public static Counts sum(Stream<Map.Entry<Row, BigDecimal>> terms) {
        Map<Row, BigDecimal> sum = new LinkedHashMap<>();
        terms.forEach(term -> sum.merge(term.getKey(), term.getValue(), BigDecimal::add));
        sum.values().removeIf(count -> count.signum() == 0);
        sum.replaceAll((row, count) -> count.stripTrailingZeros());
        return new Counts(sum);
    }

    private Stream<Map.Entry<Row, BigDecimal>> terms() {
        return entries.entrySet().stream();
    }

    public Stream<Row> rows() {
        return entries.keySet().stream();
    }

    /** Returns each row as often as it is counted. */
    public Stream<Row> copies() {
        return terms().flatMap(
                        term -> Collections.nCopies(Math.max(0, term.getValue().intValue()), term.getKey()).stream());
    }

    public BigDecimal get(Row row) {
        return entries.getOrDefault(row, BigDecimal.ZERO);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public Counts plus(Counts other) {
        return other.isEmpty() ? this : sum(Stream.concat(terms(), other.terms()));
    }

    public Counts minus(Counts other) {
        return plus(other.times(-1));
    }

    public Counts times(int factor) {
        return sum(terms().map(term -> Map.entry(term.getKey(), term.getValue().multiply(BigDecimal.valueOf(factor)))));
    }

    public Counts combine(Counts other, BinaryOperator<BigDecimal> operator) {
        return sum(Stream.concat(rows(), other.rows())
                .distinct()
                .map(row -> Map.entry(row, operator.apply(get(row), other.get(row)))));
    }

    public Counts positive() {
        return filter(row -> get(row).signum() > 0);
    }

    public Counts filter(Predicate<Row> condition) {
        return sum(terms().filter(term -> condition.test(term.getKey())));
    }

    public Counts map(UnaryOperator<Row> change) {
        return sum(terms().map(term -> Map.entry(change.apply(term.getKey()), term.getValue())));
    }

    public Set<String> places() {
        return rows().map(Row::place).collect(Collectors.toCollection(TreeSet::new));
    }

    public Set<String> tables() {
        return rows().map(Row::table).collect(Collectors.toCollection(TreeSet::new));
    }
}
