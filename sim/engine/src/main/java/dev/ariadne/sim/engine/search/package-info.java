/**
 * Chooses the runs of a search. This note follows a test from its annotation to its first failing run; the note of the package
 * {@code diagnosis} continues from there to the report. This package only plans runs, and the package {@code run} performs them.
 *
 * <h2>Goal</h2>
 *
 * Many bugs need a fault between two adjacent operations. That interval lasts microseconds, so a fault at a random time almost never hits it. A
 * program has few distinct operations, however, and the search can try each fault at each of them.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>step</em> is a send or a disk call, identified by its chain of callers. A <em>pass</em> is one execution of a step.
 *   <li>A <em>trial</em> is one fault that the sweep wants to try, together with the earlier faults that lead to its step.
 *   <li>A {@code Point} stands for the steps that differ only in their machines and in the frames of libraries. A {@code Stage} is a set of trials of
 *       equal importance.
 *   <li>A <em>run</em> is one execution of the test. A {@link dev.ariadne.sim.nemesis.RunSpec} describes its kind, and says where its faults come from.
 *   <li>A <em>source</em> proposes runs. The usual sources are the random faults, the sweep and the thread schedules.
 * </ul>
 *
 * <h2>From the annotation to a run</h2>
 *
 * {@code AnnotationFilter} replaces a {@code @SimTest} in JUnit's tree, and {@code SeedBatch} selects the sources from its options. The
 * {@code Scheduler} shares the budget among them by their weights and their counted work. {@code RunModifier} then adds the variations and the
 * race detector to a chosen run, whatever its source. The scheduler chooses each run a fixed number of runs ahead, and
 * {@code Search} reports the results in order, so the search is the same for any number of threads. Each run executes the test method with a new
 * {@code Sim}, and records the faults that began in a {@code Plan}, which replays it. Every result goes to {@code Findings}.
 *
 * <p>Random faults find shallow bugs cheaply, combine faults freely, and include the kinds that {@link dev.ariadne.sim.nemesis.KindInfo} places at no
 * step. {@link dev.ariadne.sim.schedule.DenseSchedule} explains the thread schedules. The rest of this note explains the
 * {@link dev.ariadne.sim.engine.search.Sweep}.
 *
 * <h2>A round of the sweep</h2>
 *
 * <ol>
 *   <li>A run without faults records the steps, the timeouts and the length of each fault window, which is a {@code Phase}.
 *   <li>{@code TrialFinder} derives the trials. {@code StepFaults} lists the faults that suit a step, and {@code Durations} adds outages around
 *       the timeouts. It also adds one of several minutes, because the simulator cannot see a deadline that a program only compares with its clock.
 *       {@code TimedTrials} adds the faults that need no step, and {@code DiskCallTrials} covers
 *       the machines without steps, such as native servers.
 *   <li>{@code TrialQueue} orders the trials by the {@code SweepProgress} of earlier jobs, by their stages, and by their {@code Ranks}.
 *       It lets the faults and machines take turns, so that a small budget is spread
 *       widely. A {@code Pack} puts several trials into one run, with time to recover between them, and becomes that run's {@code Script}.
 *   <li>If a run passes, the steps that only its faults have reached get trials of their own. That is how the sweep crashes a recovery or the
 *       election of a leader. A step that only one machine passes belongs to a role, and its faults follow that role to another machine.
 *       {@code RecoveryTrials} adds a crash after the last file change of a recovery. A rare file change also gets its crashes at a later
 *       pass, because its first pass has no earlier file to lose.
 *   <li>When no trial is left, the next {@code Round} begins, with random passes and durations.
 * </ol>
 *
 * <h2>The order of the trials</h2>
 *
 * Most budgets end before the sweep does, so the order decides which bugs a job finds. The sweep completes the first stage before the others. It then
 * gives every second run to the earliest incomplete stage, so that a large stage cannot starve the later ones.
 *
 * <p>The first two stages have one step for each point. A framework can send many queries for one line of the user's code. The first round tries only
 * one of those queries, and later rounds try the rest.
 * A costly test tries them all in its third stage, because a further fault adds little to the cost of its runs.
 *
 * <p>Some bugs need a deposed leader that returns. If a server takes over a step that only the leader passed, one run therefore pauses or isolates the
 * leader, and then does the same to its successor. The old leader then returns first.
 *
 * <p>A large sweep needs many runs before it has tried each kind of fault once. It therefore begins with a few {@code MixedRuns}, and later gives them
 * about a third of its runs.
 *
 * <h2>The size of a run</h2>
 *
 * The run without faults measures the {@link dev.ariadne.sim.nemesis.Costs} of the boot, and a {@code Series} may spend a multiple of them. The next
 * run is a series if that holds more trials than a pack. The run itself starts each fault of a series once the system has recovered, and the trials
 * whose steps it has not reached return to the queue.
 *
 * <p>A busy test boots quickly, but its healthy seconds are expensive. Its series may fill the window, and its first round has brief outages. The
 * clients keep their own pace, because longer pauses could break a correct test, for example one that renews a lease.
 *
 * <p>The first series has the faults that need no restart, such as pauses and resets, because they are cheap. Such series then alternate with the kills
 * of the first stage. A later fault can hide the effect of an earlier one, so the next round gives each fault a run of its own.
 *
 * <p>Each kill has a restart of its own. One kill could serve several requests if each waited at its commit, but the process would continue meanwhile.
 * Its background threads would then send or write exactly the data that a kill at that commit should lose.
 *
 * <h2>Trade-offs</h2>
 *
 * <ul>
 *   <li>Sharing a run saves runs, but a later fault can repair the damage of an earlier one. A run therefore has only one fault on one machine,
 *       repeated at several steps, and every second round shares no runs. A crash follows each disk error, so that the recovery reads any
 *       incomplete data.
 *   <li>A run that mixes all kinds of faults, each once at each step, tries more of them but misses bugs. Some bugs need two faults that overlap, or
 *       the same outage twice. Others need an undisturbed period in which a client can see the damage. {@code MixedRuns} therefore only adds
 *       such runs to a large sweep, and they replace no trial.
 *   <li>A run keeps the window that its test has declared, because a longer or shorter workload can break a correct test. A series extends only the
 *       default window. Only a built-in scenario
 *       ends its workload after the last fault.
 *   <li>Each run has a new seed, so the sweep also varies the thread schedule and the test's settings. Another seed can miss a step, however. The
 *       trial then repeats the run that recorded the step, and if that happens often, all runs use the recorded seed.
 *   <li>A complete round is no proof. {@code SweepCoverage} counts a fault as tried if it has begun at the step on any machine, at any pass and with
 *       any duration. {@code OmittedSteps} names the steps that get no fault, and {@code CodeCoverage} the unused timeouts and error handlers.
 *   <li>The results of earlier jobs count only if nothing has changed, because the recovery from a fault can use any class. After a change, they only
 *       order the trials.
 * </ul>
 *
 * <p>FATE (Gunawi et al., NSDI 2011) also identifies the places for faults by their stacks. The package {@code search.source} also has the
 * optional crash test, which crashes at every disk call.
 */
@Internal
@NullMarked
package dev.ariadne.sim.engine.search;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
