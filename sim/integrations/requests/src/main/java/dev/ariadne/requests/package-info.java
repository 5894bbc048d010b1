/**
 * Replays the write requests of existing tests against each other, for {@code -Dsim.all=requests}. These classes belong to the test's program, so
 * their threads, clocks and connections are simulated. They know JDBC, but no web framework.
 *
 * <ol>
 *   <li>The hook of a framework implements {@link dev.ariadne.requests.Service} and {@link dev.ariadne.requests.Request}. It passes each connection
 *       through {@link dev.ariadne.requests.TracedConnection}, and each write request through a {@link dev.ariadne.requests.Recorder}.
 *   <li>The recorder saves the rows before each call that the search has selected. At the end of the test, it starts an {@code Explorer} for that call.
 *   <li>The explorer restores the rows before each experiment. An {@code Oracle} learns the results of the serial orders. The {@code Bench} then holds
 *       one request at a statement while another one runs, fails a write after a commit, or lets a commit succeed and then throw.
 * </ol>
 *
 * <p>The statements of all other threads count as background work of the experiment's requests, unless the service also repeats them while it is
 * idle. The {@code Pace} learns how long that work takes. A difference after a fault is reported only if it outlasts the service's own retries.
 *
 * <p>Sequences are not restored between experiments, because the service may have reserved their values in memory. Generated keys therefore differ
 * between two equal runs, which is also how the comparison recognizes them.
 *
 * <p>If a test rolls back its transaction, the recorder reads the rows through that transaction's connection. After the rollback, the experiments
 * commit those rows. The recorder finally restores the rows and the counters that the test has left.
 */
@Internal
@NullMarked
package dev.ariadne.requests;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
