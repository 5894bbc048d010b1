package dev.ariadne.checker.transaction.report;

import dev.ariadne.checker.transaction.model.Decision;
import java.util.List;

/** The verdict on a history of transactions, in several formats. */
public interface TransactionReport {
    Decision decision();

    /** Returns the verdict in one line. */
    String headline();

    /** Returns further facts that apply to any verdict, one per line. */
    List<String> facts();

    /** Returns the explanation of the violations, or an empty string if there are none. */
    String text();

    /** Returns a self-contained HTML page. {@code source} is the history's name. */
    String html(String source);

    /** Returns the report as JSON. */
    String json();
}
