package dev.ariadne.checker.transaction.report;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.JsonWriter;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.workload.Findings;
import dev.ariadne.checker.transaction.workload.Findings.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The report of a workload check. */
public final class WorkloadReport implements TransactionReport {
    private final String workload;
    private final Findings findings;
    private final List<String> remarks;

    /** Creates a report. {@code remarks} describe how the history was read. */
    public WorkloadReport(String workload, Findings findings, List<String> remarks) {
        this.workload = workload;
        this.findings = findings;
        this.remarks = List.copyOf(remarks);
    }

    @Override
    public Decision decision() {
        return findings.decision();
    }

    @Override
    public String headline() {
        return switch (decision()) {
            case HOLDS -> "valid";
            case BROKEN -> "not valid: " + String.join(", ", counts(true));
            case UNKNOWN -> "unknown: " + findings.undecided();
        };
    }

    private List<String> counts(boolean forbidden) {
        return findings.findings().stream()
                .filter(finding -> finding.forbidden() == forbidden)
                .map(finding -> finding.kind() + " " + finding.subjects().size())
                .toList();
    }

    @Override
    public List<String> facts() {
        List<String> lines = new ArrayList<>(found());
        lines.add(findings.outcomes().text("operation"));
        lines.addAll(remarks);
        return lines;
    }

    private List<String> found() {
        List<String> facts = new ArrayList<>();
        facts.add("model " + workload);
        findings.facts().forEach((name, value) -> facts.add(name + " " + EdnWriter.excerpt(value)));
        List<String> allowed = counts(false);
        return allowed.isEmpty()
                ? List.of(String.join(", ", facts))
                : List.of(String.join(", ", facts), "allowed: " + String.join(", ", allowed));
    }

    @Override
    public String text() {
        StringBuilder out = new StringBuilder();
        for (Finding finding : findings.findings()) {
            out.append(finding.kind()).append(finding.forbidden() ? "\n" : ", which is allowed\n");
            finding.words().forEach(words -> out.append("  ").append(words).append('\n'));
            int more = finding.subjects().size() - finding.words().size();
            out.append(more > 0 ? "  " + more + " more of this kind\n\n" : "\n");
        }
        return out.toString();
    }

    @Override
    public String html(String source) {
        StringBuilder out =
                new StringBuilder(IsolationPage.beginning(source, workload, headline(), String.join("; ", found())));
        IsolationPage.remarks(List.of(findings.outcomes().text("operation")), out);
        IsolationPage.remarks(remarks, out);
        for (Finding finding : findings.findings()) {
            out.append("<section>\n<h2>")
                    .append(IsolationPage.escape(finding.kind()))
                    .append(" <small>")
                    .append(finding.subjects().size())
                    .append(finding.forbidden() ? "" : ", which is allowed")
                    .append("</small></h2>\n<ul class=\"reasons\">");
            finding.words()
                    .forEach(words -> out.append("<li>")
                            .append(IsolationPage.escape(words))
                            .append(".</li>"));
            out.append("</ul>\n</section>\n");
        }
        return out.append("</body>\n</html>\n").toString();
    }

    @Override
    public String json() {
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("model", workload);
        data.put("valid", IsolationData.valid(decision()));
        data.putAll(findings.facts());
        data.put("outcomes", findings.outcomes().json());
        data.put("remarks", remarks);
        List<Object> all = new ArrayList<>();
        for (Finding finding : findings.findings()) {
            Map<String, @Nullable Object> each = new LinkedHashMap<>();
            each.put("type", finding.kind());
            each.put("forbidden", finding.forbidden());
            each.put("count", finding.subjects().size());
            each.put("subjects", finding.subjects());
            each.put("words", finding.words());
            all.add(each);
        }
        data.put("findings", all);
        return JsonWriter.print(data) + "\n";
    }
}
