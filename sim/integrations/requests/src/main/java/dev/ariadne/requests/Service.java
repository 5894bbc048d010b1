package dev.ariadne.requests;

import java.util.List;
import javax.sql.DataSource;

/** The parts of a running application that a replay needs. */
public interface Service {
    /** Returns the data sources. A data source that routes to several databases is replaced by its targets. */
    List<DataSource> dataSources();

    /** Returns the names of the components that the test has replaced with mocks. */
    List<String> mocks();

    /** Discards the cached copies of rows, because the rows have been restored. */
    void clearCaches();

    /** Returns whether the current thread is in a transaction. Before a request, that transaction is the test's, which usually rolls it back. */
    boolean isInTransaction();

    /** Writes the changes that an object mapper has postponed in the current transaction. */
    void flush();
}
