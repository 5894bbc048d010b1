/**
 * Detects data races in the user's code: two accesses to one variable, at least one of them a write, that have no happens-before order (JLS 17.4.5).
 * The detector only observes a run, and changes no hash. Its clocks also decide which reads may be stale.
 *
 * <p><b>Algorithm.</b> Each thread and each synchronization variable has a vector clock, and each checked variable remembers its last write and its
 * unordered reads, as in FastTrack (Flanagan and Freund, PLDI 2009). A thread's time advances only if the thread has made a checked access, so most
 * synchronization in libraries compares or copies one reference.
 *
 * <p><b>Collections.</b> Threads may replace the values of existing keys without a lock. A call such as {@code put} is therefore a write only if the
 * collection's structure has changed when the call returns. Otherwise the call is harmful only if it races with a write of the same entry, and one of
 * the two writes depends on the old value.
 *
 * <p><b>Instrumentation.</b> All classes always call {@link dev.ariadne.sim.hook.RaceHooks}, so a sampled run loads no class again. The user's code
 * reports accesses. All programs and the JDK's concurrent packages report volatile fields and atomic operations, so executors, locks and futures need
 * no models. The scheduler reports monitors and the lifecycle of threads.
 *
 * <p><b>A doubtful edge is added,</b> because it can hide a race but cannot cause a false one.
 *
 * <ul>
 *   <li>Data from a TCP connection follows its sender. Any other input from the network follows all earlier network calls, and so does data from a
 *       program whose synchronization is invisible, such as a database.
 *   <li>An observation of a file follows all earlier disk calls.
 *   <li>A thread that the test or the simulator starts or wakes follows everything. A barrier separates the rounds of a dense run, and the steps of the
 *       test method.
 *   <li>A read of a final field follows its constructor, and a read of a static field follows its initializer. Initializers are not checked.
 *   <li>If a race publishes an object, only that race is reported. The object may be safe behind a final field of the JDK or of a library.
 *   <li>The clocks span all machines, because test code can share objects among them. Only the accesses of one process can race.
 * </ul>
 *
 * <p><b>Stale reads.</b> As in Jumble (Flanagan and Freund, PLDI 2010), each variable keeps its latest writes, and a read may miss those that do not
 * happen before it. The schedule chooses such a read, which then returns the oldest permitted value. The thread keeps that value, as if a compiler had
 * moved the read out of a loop. The rules are stricter than the memory model, so that they fail no idiom that works on HotSpot:
 *
 * <ul>
 *   <li>A thread that waits or synchronizes in any way sees all writes except the very recent ones.
 *   <li>Once a thread has seen a write, neither that thread nor a thread that follows it returns to an older value.
 *   <li>A reference to an object of a library or of the JDK shows the whole past of its writer, because the object may have final fields.
 *   <li>All threads see the writes before a fence, and the elements of an array that the user's code has passed to the JDK.
 *   <li>A write in a constructor can be missed only after the user's code has published a reference in a race.
 * </ul>
 *
 * <p><b>Limits.</b> Omitting an access is always safe, so a hot site is checked only for its first passes. Omitting an edge is not safe, so a full
 * table acts as a barrier, after which the detector can forget everything.
 *
 * <p><b>Verdict.</b> The test kit's {@code RaceCheck} raises its alarms when the test has ended, so they hide no other failure. A knob marks the
 * plan of a run that a race has failed. Its replays and its shrunk variants therefore have the detector.
 */
@Internal
@NullMarked
package dev.ariadne.sim.race;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
