/**
 * The searches, models and results of Knossos, Jepsen's linearizability checker, implemented in Clojure. They work with
 * this checker's histories and models, and from a Clojure REPL. The sources are under {@code src/main/clojure}, and
 * were written from the papers (Wing and Gong 1993; Lowe 2016) and Knossos' documentation.
 *
 * <p>The differences from Knossos are:
 *
 * <ul>
 *   <li>The verdict is available before its explanation, which is lazy and bounded.
 *   <li>States are discovered during the search, not enumerated in advance, so a model may have any number of them.
 *   <li>A search checks its limit before each step instead of polling, so it stops immediately.
 *   <li>The competition counts steps, not seconds, so its result is the same on every computer.
 *   <li>A crashed dequeue that has no recorded value removes the first element. It does not make a history invalid.
 * </ul>
 */
@Internal
@NullMarked
package dev.ariadne.checker.knossos;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
