/**
 * Has two users of happens-before (JLS 17.4.5): the {@link dev.ariadne.sim.race.Detector} of data races, and the {@link dev.ariadne.sim.race.Memory}
 * that makes reads stale. Each has its own vector clocks. A thread's time advances only if the thread has made a recorded access, so most
 * synchronization compares or copies one reference.
 *
 * <p><b>Edges.</b> All programs and the JDK's concurrent packages report volatile fields and atomic operations to {@link
 * dev.ariadne.sim.hook.RaceHooks}, so executors, locks and futures need no models. The scheduler reports monitors and the lifecycle of threads. A
 * doubtful edge is added, because it can hide a bug but cannot cause a false one.
 *
 * <ul>
 *   <li>Data from a TCP connection follows its sender. Any other input from the network follows all earlier network calls, and so does data from a
 *       program whose synchronization is invisible, such as a database.
 *   <li>An observation of a file follows all earlier disk calls.
 *   <li>A thread that the test or the simulator starts or wakes follows everything. A barrier separates the rounds of a dense run, and the steps of the
 *       test method. A full table acts as a barrier too.
 *   <li>A read of a final field follows its constructor, and a use of a class follows its initializer.
 *   <li>The clocks span all machines, because test code can share objects among them. Only the accesses of one process can race.
 * </ul>
 *
 * <h2>The detector</h2>
 *
 * <p>It finds two unordered accesses to one variable in the user's code, at least one of them a write. Each variable remembers its last write and its
 * unordered reads, as in FastTrack (Flanagan and Freund, PLDI 2009). All classes always have the detector's hooks, so a sampled run loads no class
 * again. The detector only observes a run, and changes no hash.
 *
 * <ul>
 *   <li>Every access mode counts as synchronization. Initializers are not checked, and a hot site is checked only for its first passes.
 *   <li>If a race publishes an object, only that race is reported. The object may be safe behind a final field of the JDK or of a library.
 *   <li>Threads may replace the values of a map's existing keys without a lock. A call such as {@code put} is therefore a write only if the
 *       collection's structure has changed when the call returns. Otherwise the call is harmful only if it races with a write of the same entry, and
 *       one of the two writes depends on the old value.
 * </ul>
 *
 * <p>The test kit's {@code RaceCheck} raises its alarms when the test has ended, so they hide no other failure. A knob marks the plan of a run that a
 * race has failed. Its replays and its shrunk variants therefore have the detector.
 *
 * <h2>Stale reads</h2>
 *
 * <p>Observed code reports each access with its mode to {@link dev.ariadne.sim.hook.MemoryHooks}, in libraries too. As in Jumble (Flanagan and
 * Freund, PLDI 2010), each variable keeps its latest writes, and a read may miss those that do not happen before it. The schedule chooses such a read,
 * which then returns the oldest permitted value. A read never sees a write from its future.
 *
 * <p><b>Unknown code synchronizes.</b> {@link dev.ariadne.sim.agent.KnownCode} lists the code of the JDK whose effects are reported. A thread that
 * runs any other code sees all earlier writes, and so does each thread that synchronizes afterwards. That covers reflection, native code, views of
 * bytes, and the unreported writes of the thread itself. An omission from the list can therefore hide a bug. The exception is a method
 * reference to unknown code, which does not synchronize if the JDK stores it and calls it later.
 *
 * <p><b>Modes.</b> A write in the release mode, or after a release fence, shows its thread's past to a read in the acquire mode, or before an acquire
 * fence. A volatile write, a volatile update or a full fence also <em>flushes</em> that past, and only a plain read may miss a flushed write. The
 * volatile accesses thus take effect in the order of the run.
 *
 * <p><b>Earlier effects.</b> Two rules let an access take effect before its turn. Each applies only if the thread has seen or replaced a later write in
 * a race, because a different schedule would otherwise have the same outcome.
 *
 * <ul>
 *   <li>A read may precede all writes since its thread last synchronized. It can thus miss a volatile write in the constructor of an unsafely published
 *       object.
 *   <li>A write or an update may precede a write that it could miss. The variable then keeps the value of that other write.
 * </ul>
 *
 * <p><b>Collections.</b> The JDK reports no plain accesses, so its collections have only two writes: the constructor, and the call that adds the first
 * element. A query that misses them sees the old fields of the collection.
 *
 * <p>The remaining rules are stricter than the memory model, so that they fail no idiom that works on HotSpot:
 *
 * <ul>
 *   <li>A thread that waits or synchronizes in any way sees all writes except the very recent ones. Until then, a plain read keeps its old value, as
 *       if a compiler had moved it out of a loop.
 *   <li>Once a thread has seen a write, neither that thread nor a thread that follows it returns to an older value.
 *   <li>Every read of a reference acquires, because the accesses through that reference depend on it. The other variables of the object that
 *       holds the reference are exempt.
 *   <li>Storing an object of the JDK releases, because the object may have final fields.
 *   <li>A volatile compare-and-set flushes even if it fails.
 * </ul>
 *
 * <p>If only a later flush or later unknown code of the writer prevents a stale read, the search gets a hold before that instruction.
 */
@Internal
@NullMarked
package dev.ariadne.sim.race;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
