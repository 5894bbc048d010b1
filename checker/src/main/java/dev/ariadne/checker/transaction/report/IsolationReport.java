package dev.ariadne.checker.transaction.report;

import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.isolation.IsolationVerdict;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Phenomenon;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Explains an isolation verdict as text, HTML or JSON. */
public final class IsolationReport implements TransactionReport {
    /** A phenomenon with its shortest occurrence and the number of occurrences. */
    record Summary(Phenomenon phenomenon, Occurrence occurrence, int count) {}

    final IsolationVerdict verdict;
    final TransactionText text;

    /** The anomalies that violate the requested model, worst first. */
    final List<Summary> shown = new ArrayList<>();

    public IsolationReport(IsolationVerdict verdict) {
        this.verdict = verdict;
        this.text = new TransactionText(verdict.history());
        if (verdict.decision() == Decision.BROKEN) {
            collect(true);
            if (shown.isEmpty()) { // no single anomaly violates the level, so show all of them as hints
                collect(false);
            }
        }
    }

    private void collect(boolean onlyForbidden) {
        Map<Phenomenon, List<Occurrence>> occurrences = new EnumMap<>(Phenomenon.class);
        for (Occurrence occurrence : verdict.occurrences()) {
            Phenomenon phenomenon = occurrence.phenomenon();
            if (!onlyForbidden || ConsistencyModel.above(phenomenon.excluded()).contains(verdict.level())) {
                occurrences
                        .computeIfAbsent(phenomenon, unused -> new ArrayList<>())
                        .add(occurrence);
            }
        }
        occurrences.forEach((phenomenon, all) -> shown.add(new Summary(
                phenomenon,
                all.stream()
                        .min(Comparator.comparingInt(each -> each.transactions().size()))
                        .orElseThrow(),
                all.size())));
    }

    @Override
    public Decision decision() {
        return verdict.decision();
    }

    @Override
    public String headline() {
        String level = verdict.level().title();
        return switch (verdict.decision()) {
            case HOLDS -> level;
            case BROKEN -> "not " + level + (shown.isEmpty() ? "" : ": " + String.join(", ", phenomena()));
            case UNKNOWN ->
                "unknown whether " + level + (isEmpty() ? ": " + whyEmpty() : ": the search ran out of steps");
        };
    }

    private List<String> phenomena() {
        return shown.stream().map(each -> each.phenomenon.title()).toList();
    }

    @Override
    public List<String> facts() {
        List<String> facts = new ArrayList<>();
        facts.add(strongest());
        facts.add("model " + verdict.history().kind().title() + ", transactions "
                + verdict.history().size());
        facts.add(verdict.outcomes().text("transaction"));
        if (verdict.decision() == Decision.HOLDS && lacksCommittedWrite()) {
            facts.add("not checked: no transaction with a write is known to have committed");
        }
        facts.addAll(verdict.history().remarks());
        return facts;
    }

    private boolean lacksCommittedWrite() {
        TransactionHistory history = verdict.history();
        return IntStream.range(0, history.steps())
                .noneMatch(step -> !history.isRead(step) && history.ok(history.transactionOf(step)));
    }

    String whyEmpty() {
        return verdict.outcomes().succeeded() == 0
                ? "no transaction is committed"
                : "no committed transaction has a read";
    }

    /** Returns whether there was nothing to check. */
    boolean isEmpty() {
        return verdict.strongest().isEmpty() && verdict.occurrences().isEmpty();
    }

    /** Returns one line that names the strongest models that hold. */
    String strongest() {
        if (isEmpty()) {
            return "nothing was checked";
        }
        String holding = verdict.strongest().isEmpty()
                ? "no model holds, not even read-uncommitted"
                : "strongest that holds: " + names(verdict.strongest());
        return verdict.undecided().isEmpty() ? holding : holding + "; undecided: " + names(verdict.undecided());
    }

    private static String names(Collection<ConsistencyModel> models) {
        return String.join(", ", models.stream().map(ConsistencyModel::title).toList());
    }

    @Override
    public String text() {
        StringBuilder out = new StringBuilder();
        for (Summary each : shown) {
            out.append(each.phenomenon.title())
                    .append(", ")
                    .append(each.phenomenon.meaning())
                    .append('\n');
            List<String> transactions = text.transactions(each.occurrence);
            for (int i = 0; i < transactions.size(); i++) {
                out.append("  ")
                        .append(TransactionText.name(i))
                        .append(' ')
                        .append(transactions.get(i))
                        .append('\n');
            }
            text.reasons(each.occurrence)
                    .forEach(reason -> out.append("  ").append(reason).append('\n'));
            if (each.count > 1) {
                out.append("  ").append(each.count - 1).append(" more of this kind\n");
            }
            out.append('\n');
        }
        if (verdict.decision() == Decision.BROKEN && shown.isEmpty()) {
            out.append("No single cycle shows the violation, but every possible order of each key's versions leaves"
                    + " some read unexplained.\n");
        }
        return out.toString();
    }

    @Override
    public String html(String source) {
        return new IsolationPage(this, source).html();
    }

    @Override
    public String json() {
        return new IsolationData(this).json();
    }
}
