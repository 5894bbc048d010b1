package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.history.ReadOptions;
import dev.ariadne.checker.history.Recording;
import dev.ariadne.checker.report.FunctionCoverage;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.isolation.IsolationChecker;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.report.IsolationReport;
import dev.ariadne.checker.transaction.report.TransactionReport;
import dev.ariadne.checker.transaction.report.WorkloadReport;
import dev.ariadne.checker.transaction.workload.Findings;
import dev.ariadne.checker.transaction.workload.WorkloadOptions;
import dev.ariadne.checker.transaction.workload.Workloads;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of {@code ariadne check} that handles histories of transactions. */
final class TransactionCheck {
    /**
     * The models that are not checked for linearizability. Their histories are checked by analysing dependencies, or
     * against a workload's invariant.
     */
    static final List<String> NAMES = Stream.concat(
                    Stream.of(ObjectKind.values()).map(ObjectKind::title), Workloads.NAMES.stream())
            .toList();

    private final String model;
    private final @Nullable ObjectKind kind;
    private final ConsistencyModel level;
    private final WorkloadOptions options;
    private final ReadOptions input;

    TransactionCheck(String model, @Nullable String level, WorkloadOptions options, ReadOptions input) {
        this.model = model;
        this.kind = Stream.of(ObjectKind.values())
                .filter(each -> each.title().equals(model))
                .findFirst()
                .orElse(null);
        if (kind == null && level != null) {
            throw new IllegalArgumentException("--level is for list-append and rw-register, not for " + model);
        }
        this.level = level == null ? ConsistencyModel.STRICT_SERIALIZABLE : ConsistencyModel.named(level);
        this.options = options;
        this.input = IsolationChecker.time(this.level) == Time.REALTIME ? input : input.keepingSessions();
    }

    /** Checks a file or standard input. */
    TransactionReport check(String file, CheckProgress progress) throws IOException {
        if (!file.equals(HistoryInput.STANDARD_INPUT) && kind != null) {
            return isolation(TransactionReader.read(Path.of(file), kind, input), progress);
        }
        Recording recording = HistoryInput.read(file, input);
        return kind == null
                ? workload(recording, progress)
                : isolation(TransactionReader.of(recording, kind), progress);
    }

    private TransactionReport workload(Recording recording, CheckProgress progress) {
        progress.enter("checking " + model);
        Findings findings = Workloads.check(model, recording.history(), options);
        List<String> remarks = new ArrayList<>();
        if (findings.decision() == Decision.HOLDS) {
            FunctionCoverage.withoutSuccess(recording.history()).forEach(gap -> remarks.add("not checked: " + gap));
        }
        remarks.addAll(recording.remarks());
        return new WorkloadReport(model, findings, remarks);
    }

    private TransactionReport isolation(TransactionHistory history, CheckProgress progress) {
        progress.enter("checking " + level.title());
        return new IsolationReport(IsolationChecker.check(history, level));
    }

    /** Prints a verdict. {@code prefix} names the history if there are several. */
    static void print(String prefix, TransactionReport report, boolean explain, PrintWriter out) {
        out.println(prefix + report.headline());
        report.facts().forEach(out::println);
        if (explain && !report.text().isEmpty()) {
            out.println();
            out.println(report.text().stripTrailing());
        }
    }
}
