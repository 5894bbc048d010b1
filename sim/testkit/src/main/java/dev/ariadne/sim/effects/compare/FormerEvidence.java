package dev.ariadne.sim.effects.compare;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.ariadne.sim.check.Evidence;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Enumerates the variants of a difference from which version 0.7.0 may have computed the ID of a finding. */
final class FormerEvidence {
    /** The subsets of this many columns or partitions are enumerated completely. */
    private static final int SIZE_MAX = 8;

    private static final int SUBSETS_MAX = 1 << SIZE_MAX;

    private static final int COMBINATIONS_MAX = 4_096;

    private static final Splitter WORDS =
            Splitter.onPattern("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])").omitEmptyStrings();

    /** Matches the words of a column that version 0.7.0 left out of its IDs. The pattern decides nothing about a comparison, and must never change. */
    private static final Pattern OMITTED = Pattern.compile(
            "(?i)(.* )?(attempt|retry|retries|tries|error|exception|failure|stacktrace|duration|elapsed|latency|heartbeat)s?( .*)?"
                    + "|(.* )?(version|revision|rev)s?|(last ?)?(updated?|modified) ?(at|on|time|date)");

    private FormerEvidence() {}

    /** If any column could be absent from a former ID, an entry would also accept a new bug in another column. */
    static boolean mayOmit(String column) {
        String member = column.substring(column.lastIndexOf('/') + 1);
        return OMITTED.matcher(String.join(" ", WORDS.split(member))).matches();
    }

    /** Returns a bounded number of the subsets that are not empty, the smallest first. */
    static <T> Stream<Set<T>> subsetsOf(Set<T> all) {
        return Streams.stream(Iterables.concat(IntStream.rangeClosed(1, Math.min(all.size(), SIZE_MAX))
                        .mapToObj(size -> Sets.combinations(all, size))
                        .toList()))
                .limit(SUBSETS_MAX);
    }

    /** Replaces each partitioned table with its partitions. Several rows can have the same difference, each in another partition. */
    static Set<Evidence> inPartitions(Evidence evidence, Map<String, List<String>> partitions) {
        List<Evidence> pieces = piecesOf(evidence);
        List<List<Map.Entry<String, Set<String>>>> choices = new ArrayList<>();
        long combinations = 1;
        for (String table :
                pieces.stream().map(FormerEvidence::tableOf).distinct().toList()) {
            List<String> own = partitions.getOrDefault(table, List.of());
            if (!own.isEmpty()) {
                List<Map.Entry<String, Set<String>>> ofTable = subsetsOf(new LinkedHashSet<>(own))
                        .limit(COMBINATIONS_MAX / combinations)
                        .map(subset -> Map.entry(table, subset))
                        .toList();
                combinations *= ofTable.size();
                choices.add(ofTable);
            }
        }
        Set<Evidence> variants = new LinkedHashSet<>();
        for (List<Map.Entry<String, Set<String>>> chosen : Lists.cartesianProduct(choices)) {
            List<Evidence> renamed = pieces;
            for (Map.Entry<String, Set<String>> choice : chosen) {
                renamed = renamed.stream()
                        .flatMap(piece -> tableOf(piece).equals(choice.getKey())
                                ? choice.getValue().stream().map(partition -> inTable(partition, piece))
                                : Stream.of(piece))
                        .toList();
            }
            variants.add(Evidence.ofAll(renamed));
        }
        variants.remove(evidence);
        return variants;
    }

    /** The evidence of each differing row or cell begins with its table. */
    private static List<Evidence> piecesOf(Evidence evidence) {
        List<Evidence> pieces = new ArrayList<>();
        for (Evidence.Fact fact : evidence.facts()) {
            Evidence start = fact.kind() == Evidence.Kind.TABLE ? Evidence.NONE : pieces.remove(pieces.size() - 1);
            pieces.add(start.and(fact.kind(), fact.value()));
        }
        return pieces;
    }

    private static String tableOf(Evidence piece) {
        return piece.facts().get(0).value();
    }

    private static Evidence inTable(String table, Evidence piece) {
        return Evidence.of(Evidence.Kind.TABLE, table)
                .and(new Evidence(piece.facts().subList(1, piece.facts().size())));
    }
}
