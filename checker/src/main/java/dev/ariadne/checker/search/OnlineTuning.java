package dev.ariadne.checker.search;

/**
 * The memory and step limits of an {@link OnlineChecker} for each object.
 *
 * @param tail the minimum number of recent events that stay unsettled, so that a search can reorder them
 * @param states the number of states below which none are discarded
 * @param patience the maximum steps that the settled frontier spends on one completion before it is blurred
 */
record OnlineTuning(int tail, int states, int patience) {
    static final OnlineTuning USUAL = new OnlineTuning(256, 1_024, 1_000);
}
