/**
 * The implementation of {@code HttpScript}. {@code ScriptBuilder} collects a {@code Script}, and {@code ScriptRunner} runs it as the operation of a
 * load. Each operation has an {@code HttpSession}, and all operations use one {@code SharedSession}.
 */
@Internal
@NullMarked
package dev.ariadne.sim.workload.http;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
