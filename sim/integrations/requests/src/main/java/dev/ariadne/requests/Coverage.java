package dev.ariadne.requests;

import dev.ariadne.sim.suite.requests.Conclusion.Comparison;
import dev.ariadne.sim.suite.requests.Subject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Collects what the experiments of one call have checked, and what they have not. The fields become those of its conclusion. */
final class Coverage {
    final List<Subject> tried = new ArrayList<>();
    final List<Comparison> comparisons = new ArrayList<>();
    final Set<String> unstableTables = new TreeSet<>();
    final Set<String> gaps = new LinkedHashSet<>();
    int indeterminate;
}
