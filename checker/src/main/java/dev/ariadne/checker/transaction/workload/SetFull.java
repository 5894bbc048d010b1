package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks a grow-only set that is read as a whole: an element that is known to be present must stay in the set. An
 * element is known once its addition completes, or once the first read that shows it completes.
 */
final class SetFull {
    /** The observations of one element. */
    private static final class Element {
        boolean added;
        int known = Integer.MAX_VALUE;

        /** The indices of the reads that show the element, in ascending order. */
        final List<Integer> reads = new ArrayList<>();
    }

    private final Map<@Nullable Object, Element> elements = new LinkedHashMap<>();
    private final List<Operation> reads = new ArrayList<>();
    private final Findings findings = new Findings();
    private final WorkloadOptions options;

    private SetFull(WorkloadOptions options) {
        this.options = options;
    }

    static Findings check(History history, WorkloadOptions options) {
        SetFull set = new SetFull(options);
        for (Operation operation : history.operations()) {
            if (!operation.function().equals("read")) {
                Element element = set.elements.computeIfAbsent(operation.argument(), unused -> new Element());
                element.added |= operation.outcome() != Outcome.FAIL;
                if (operation.ok()) {
                    element.known = Math.min(element.known, operation.deadline());
                }
            }
        }
        for (Operation operation : history.operations()) {
            if (operation.ok() && operation.function().equals("read")) {
                set.read(operation);
            }
        }
        set.judge();
        return set.findings;
    }

    private void read(Operation read) {
        if (!((read.keyWasMissing() ? List.of() : read.output()) instanceof Collection<?> all)) {
            throw new IllegalArgumentException(Findings.place(read) + ": a read of a set must return its elements, not "
                    + Findings.name(read.output()));
        }
        Set<@Nullable Object> seen = new LinkedHashSet<>();
        for (Object each : all) {
            if (!seen.add(each)) {
                findings.forbidden("duplicate", each, Findings.place(read) + " read " + Findings.name(each) + " twice");
                continue;
            }
            Element element = elements.computeIfAbsent(each, unused -> new Element());
            if (!element.added && element.reads.isEmpty()) {
                findings.forbidden(
                        "unexpected",
                        each,
                        Findings.place(read) + " read " + Findings.name(each) + ", which was never added");
            }
            element.known = Math.min(element.known, read.deadline());
            element.reads.add(reads.size());
        }
        reads.add(read);
    }

    private void judge() {
        int[] begins = reads.stream().mapToInt(read -> read.invoked().event()).toArray();
        int stable = 0;
        int neverRead = 0;
        for (Map.Entry<@Nullable Object, Element> each : elements.entrySet()) {
            Element element = each.getValue();
            int after = Arrays.binarySearch(begins, element.known);
            after = after < 0 ? -after - 1 : after;
            int last = reads.size() - 1;
            boolean shown = !element.reads.isEmpty();
            String name = Findings.name(each.getKey());
            if (element.known == Integer.MAX_VALUE || (after > last && !shown)) {
                neverRead++;
                findings.allowed("never-read", each.getKey(), name + " was added, and no read began after that");
            } else if (after <= last && (!shown || element.reads.get(element.reads.size() - 1) != last)) {
                findings.forbidden(
                        "lost",
                        each.getKey(),
                        name + " was known at event " + element.known + ", and " + Findings.place(reads.get(last))
                                + " no longer read it");
            } else {
                stable++;
                stale(each.getKey(), element, after);
            }
        }
        findings.fact("elements", elements.size());
        findings.fact("stable", stable);
        findings.fact("never read", neverRead);
        if (stable == 0) {
            findings.undecided("no element is known to have survived to the end");
        }
    }

    /** Reports an element that survived, but that some read missed after the element was known to be present. */
    private void stale(@Nullable Object name, Element element, int after) {
        int expected = reads.size() - 1;
        for (int i = element.reads.size() - 1; i >= 0 && element.reads.get(i) == expected; i--) {
            expected--;
        }
        if (expected < after) {
            return;
        }
        String words = Findings.name(name) + " was known at event " + element.known + ", and "
                + Findings.place(reads.get(expected)) + " did not read it";
        if (options.linearizable()) {
            findings.forbidden("stale", name, words);
        } else {
            findings.allowed("stale", name, words);
        }
    }
}
