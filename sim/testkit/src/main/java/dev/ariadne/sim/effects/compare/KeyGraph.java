package dev.ariadne.sim.effects.compare;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Snapshot;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the references among the rows of one operation, regardless of the values of their generated keys. */
final class KeyGraph {
    private final Specification specification;
    private final Map<View, Counts> ofTrials = new HashMap<>();

    /** For each saved value, the prefixes with which it has always been the key of a row. A serial number has several by chance. */
    private final Map<String, Set<String>> prefixes = new HashMap<>();

    /** A trial, and the names of the saved values that label its keys. */
    private record View(Trial trial, Set<String> names) {}

    KeyGraph(Specification specification) {
        this.specification = specification;
        for (Trial trial : specification.learned.trials) {
            trial.operation.saved.forEach((name, value) -> {
                Set<String> found = trial.rows.stream()
                        .map(row -> row.stored().key)
                        .filter(key -> key.equals(prefixOf(key) + keyIn(value)))
                        .map(KeyGraph::prefixOf)
                        .collect(Collectors.toSet());
                if (!found.isEmpty()) {
                    prefixes.computeIfAbsent(name, any -> new HashSet<>(found)).retainAll(found);
                }
            });
        }
    }

    private static String prefixOf(String key) {
        return key.substring(0, key.indexOf('=') + 1);
    }

    /** A saved value may be the URL of a row. */
    private static String keyIn(String value) {
        return Objects.requireNonNull(
                Iterables.getLast(StoredRow.linksIn(value), value.substring(value.lastIndexOf('/') + 1)));
    }

    Counts of(Trial trial, Set<String> names) {
        return ofTrials.computeIfAbsent(
                new View(trial, Set.copyOf(names)), any -> of(trial.rows, trial.operation, names));
    }

    /** Returns the rows, with each key replaced by the name under which it was saved, or else by a description of its row. */
    Counts of(List<Snapshot.Owned> all, Operation operation, Set<String> names) {
        List<Snapshot.Owned> rows = specification.compared(all);
        Multiset<String> uses = HashMultiset.create();
        rows.forEach(row -> comparedLinks(row).values().forEach(uses::add));
        Map<String, String> targets = new HashMap<>();
        for (Snapshot.Owned row : rows) {
            int contents = Objects.hash(specification.masks.apply(row.renamed()).cells(), uses.count(row.stored().key));
            targets.putIfAbsent(
                    row.stored().key, String.format("<%s row %04x>", row.stored().table, contents & 0xffff));
        }
        for (String name : names) {
            Set<String> prefix = prefixes.getOrDefault(name, Set.of());
            if (prefix.size() == 1) {
                targets.replace(
                        String.join("", prefix) + keyIn(operation.saved.getOrDefault(name, "?")), "{" + name + "}");
            }
        }
        return Counts.of(rows.stream().map(row -> {
            Map<String, String> cells =
                    new LinkedHashMap<>(specification.masks.apply(row.renamed()).cells());
            comparedLinks(row)
                    .asMap()
                    .forEach((column, links) -> cells.put(
                            column,
                            links.stream()
                                    .map(link -> targets.getOrDefault(link, "<no row>"))
                                    .collect(Collectors.joining(" "))));
            return Row.whole(row.stored().table, cells);
        }));
    }

    private SetMultimap<String, String> comparedLinks(Snapshot.Owned row) {
        Map<String, String> cells = specification.masks.apply(row.renamed()).cells();
        return Multimaps.filterKeys(
                row.stored().links, column -> cells.getOrDefault(column, "").contains("<key>"));
    }
}
