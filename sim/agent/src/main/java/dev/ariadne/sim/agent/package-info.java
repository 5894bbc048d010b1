/**
 * Instruments the JDK and the classes of programs, so that they call {@link dev.ariadne.sim.hook} for threads, time and I/O. {@link
 * dev.ariadne.sim.agent.install.Agent} installs itself in the running JVM, and {@link dev.ariadne.sim.agent.install.ProgramClasses} rewrites the
 * classes that a machine loads. This package has the types that its subpackages share.
 *
 * <p>A <em>rule</em> maps a method or field of the JDK to a hook. Classes such as {@code ThreadRules}, {@code FileRules} and {@code
 * NetRules} declare the rules, and {@code JdkRules} collects them. The installation adds the hooks to the boot class path, rewrites the loaded JDK
 * classes that need hooks, and checks that every required rule has matched. Without {@code -javaagent}, a child process attaches
 * the agent, because a JVM cannot attach to itself.
 *
 * <p>To add a hook, write a static method in {@code hook}, and add a rule for each signature that the JDK method has in the supported
 * releases. If a missing hook would let a program escape, list the signatures in {@code JdkRequirements}. Test the behaviour on a machine
 * and on the real JDK, and run {@code .ci/checks/conformance}.
 */
@Internal
@NullMarked
package dev.ariadne.sim.agent;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
