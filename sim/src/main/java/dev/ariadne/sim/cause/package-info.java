/**
 * Finds the cause of a failure. It compares the failing run with variants in which a fault or a thread switch is changed, and reports the
 * observations that only the failing runs share. {@link dev.ariadne.sim.cause.Conclusion} is the result.
 *
 * <p>One fault can have several effects, most of which are harmless. A lost response, late request, timeout or pause is therefore reported
 * only if it involves a value that the failure is about. An effect that also occurs when the fault is just too short is never the cause.
 * Lost file data counts only if the program or the test accessed the file afterwards, or if the failure's message names it. A changed or
 * blocked call counts only if the user's code made it without a library, because libraries handle such calls themselves.
 *
 * <p>The observations have limits. Variables are guessed from the bytecode of each line, so a change inside a library's object is not seen.
 * Writes to a memory-mapped file are attributed to the line that called {@code map}. Only {@code BufferedOutputStream}, {@code
 * BufferedWriter} and {@code OutputStreamWriter} are recognized as buffers. Under TLS, a retry is recognized only by its length and source
 * line.
 *
 * <p>Two accesses of a race conflict if they use the same part of the same object, and at least one of them changes it. A part is a field,
 * an array element, a monitor, an object of the JDK, a method of another object such as a mock, or a port of the machine.
 */
@Internal
@NullMarked
package dev.ariadne.sim.cause;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
