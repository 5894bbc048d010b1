package dev.ariadne.requests;

import java.util.List;
import javax.sql.DataSource;

/** The parts of a running application that a replay needs. */
public interface Service {
    List<DataSource> dataSources();

    /** Discards the cached copies of rows, because the rows have been restored. */
    void clearCaches();

    /** Returns whether an object mapper has generated the schema, which may then lack the constraints of the production schema. */
    boolean hasGeneratedSchema();

    /** Returns whether the current thread is in a transaction. Before a request, that transaction is the test's, which usually rolls it back. */
    boolean isInTransaction();
}
