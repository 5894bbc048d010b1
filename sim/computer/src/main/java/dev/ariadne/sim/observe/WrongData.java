package dev.ariadne.sim.observe;

import java.util.List;

/**
 * A difference that the check of effects has found. It is an attachment of the run's chronicle, from which the report finds the commits behind it.
 *
 * @param detail the detail of the violation that reports this difference. A run can have several differences.
 * @param surplus the tables with rows or values that should not exist
 * @param lacking the tables that lack a row
 * @param identifiers the values that identify the data of the operation: its ID and UUID, and the long generated keys of its rows. The list is empty for a
 *     number that all operations share.
 * @param keys the short keys of the operation's rows, such as serial numbers, which other data can contain by chance
 * @param from the time in nanoseconds at which the client first sent the request that the violation names, or 0 if it is unknown
 * @param parts the contents of the detail, for the page
 */
public record WrongData(
        String detail,
        List<String> surplus,
        List<String> lacking,
        List<String> identifiers,
        List<String> keys,
        long from,
        Parts parts) {
    /**
     * The parts of a violation's detail, in their order.
     *
     * @param rows compares the closest serial order with the run
     */
    public record Parts(List<String> introduction, List<RowChange> rows, List<String> remarks) {}
}
