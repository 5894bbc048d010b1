/**
 * Histories of client operations, recorded live with {@link dev.ariadne.checker.history.Recorder} or read from a file.
 *
 * <p>Each operation is an interval of real time. Real time means the order of the recorded events, never their
 * timestamps, which may come from different clocks. If a history covers several objects, each operation has a
 * {@link dev.ariadne.checker.history.Operation#key key}, and the history splits into one history per key. This is the
 * locality property of Herlihy and Wing (1990, §3.1), which Jepsen calls independent keys.
 */
@NullMarked
package dev.ariadne.checker.history;

import org.jspecify.annotations.NullMarked;
