/**
 * Selects the seeds of the store's scenarios that {@code mvn test} runs, as a fuzzer minimizes its corpus.
 *
 * <p>A {@link dev.ariadne.scenarios.lab.corpus.Survey} runs thousands of seeds, and notes the features that each one reaches. There are three
 * kinds of features:
 *
 * <ul>
 *   <li>Code: the outcomes of the comparisons in Raft and the store. A second copy of those classes, with probes, counts them.
 *   <li>Protocol: the combinations of messages, events and node states that {@code ProtocolFeatures} describes.
 *   <li>Goals: the scenario, and the situations, buggify points and effective faults that every run reports.
 * </ul>
 *
 * <p>The {@link dev.ariadne.scenarios.lab.corpus.Selection} first covers every goal, and then spends the rest of its budget on the seeds that add
 * the most value for their cost. A bug does not show every time that its feature is reached, so a seed takes only a share of a feature's
 * value and leaves the rest to further seeds. Common features lose their value after a few seeds, and rare ones decide the selection.
 *
 * <p>The timed scenarios and those of the step scheduler compete for one budget. The seeds on machines have their own survey and budget, and {@code MachineFeatures} defines their goals.
 *
 * <p>Costs are computed from counters, so the same sources give the same corpus on every computer with the same JDK. The selection knows
 * nothing about the planted bugs, which therefore remain an independent measure of it.
 */
@Internal
@NullMarked
package dev.ariadne.scenarios.lab.corpus;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
