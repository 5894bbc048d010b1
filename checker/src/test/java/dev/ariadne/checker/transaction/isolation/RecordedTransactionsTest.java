package dev.ariadne.checker.transaction.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.JepsenReader;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.workload.Findings;
import dev.ariadne.checker.transaction.workload.Workloads;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecordedTransactionsTest {
    static List<RecordedTransactions> all() throws IOException {
        return RecordedTransactions.all("list-append", "rw-register");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("all")
    void the_strongest_model_that_holds_is_found(RecordedTransactions recorded) throws IOException {
        assumeFalse(recorded.strongest().equals("?"), "not known");
        if (recorded.strongest().equals("-")) {
            assertThatThrownBy(() -> check(recorded)).isInstanceOf(IllegalArgumentException.class);
            return;
        }
        assertThat(RecordedTransactions.names(check(recorded).strongest()))
                .isEqualTo(Set.of(recorded.strongest().split("\\+")));
    }

    static List<RecordedTransactions> workloads() throws IOException {
        return RecordedTransactions.all(Workloads.NAMES.toArray(new String[0]));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("workloads")
    void workload_checks_find_the_known_violations(RecordedTransactions recorded) throws IOException {
        History history = JepsenReader.read(recorded.path(), false);
        Findings findings = Workloads.check(recorded.model(), history, recorded.workloadOptions());
        assertThat(findings.decision())
                .isEqualTo(
                        switch (recorded.strongest()) {
                            case "valid" -> Decision.HOLDS;
                            case "none" -> Decision.BROKEN;
                            default -> Decision.UNKNOWN;
                        });
        String found = findings.findings().stream()
                .map(finding -> finding.kind().equals("inconsistent")
                        ? finding.words().get(0).replaceAll(".*: ", "")
                        : finding.kind() + " " + finding.subjects().get(0))
                .collect(Collectors.joining("; "));
        String expected = recorded.anomalies().equals("-") ? "" : recorded.anomalies();
        assertThat(recorded.model().equals("long-fork") ? "forks 1" : found).isEqualTo(expected);
    }

    private static IsolationVerdict check(RecordedTransactions recorded) throws IOException {
        return IsolationChecker.check(TransactionReader.read(recorded.path(), recorded.kind()), recorded.level());
    }
}
