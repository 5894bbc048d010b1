package dev.ariadne.sim.agent;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that the agent supports this JDK and its operating system. */
final class JdkRequirements {
    /** The supported releases, as messages name them. */
    static final String SUPPORTED = "a JDK from 17 to 27";

    /** The essential rules. Each set lists the signatures that one method has in different releases. */
    private static final List<Set<String>> NEEDED = List.of(
            Set.of("java/lang/Thread.start()V"),
            Set.of("java/lang/Thread.exit()V"),
            Set.of("java/lang/Thread.nextThreadID()J", "java/lang/Thread$ThreadIdentifiers.next()J"),
            Set.of("java/lang/Thread.nextThreadNum()I", "java/lang/Thread$ThreadNumbering.next()I"),
            Set.of("java/lang/Thread.interrupt()V"),
            Set.of("java/lang/Thread.isInterrupted()Z"),
            Set.of("java/lang/Thread.interrupted()Z"),
            Set.of("java/lang/ClassLoader.nameAndId(Ljava/lang/ClassLoader;)Ljava/lang/String;"),
            Set.of("java/lang/invoke/DirectMethodHandle.staticBase(Ljava/lang/Object;)Ljava/lang/Object;"),
            Set.of("java/util/Random.seedUniquifier()J"));

    private JdkRequirements() {}

    /** The rules for files and selectors match only the JDK's classes for Linux. */
    static void checkOperatingSystem() {
        String system = System.getProperty("os.name");
        if (!"Linux".equals(system)) {
            throw new UnsupportedPlatformException(
                    "Ariadne cannot simulate machines on " + system
                            + ", because its agent supports only Linux; use a Linux container or virtual machine.",
                    null);
        }
    }

    static UnsupportedPlatformException unsupported(String reason, @Nullable Throwable cause) {
        return new UnsupportedPlatformException(
                "Ariadne cannot simulate machines on JDK " + Runtime.version() + ", because " + reason + "; use "
                        + SUPPORTED + ".",
                cause);
    }

    /** @throws UnsupportedPlatformException if this JDK lacks a method that must be intercepted */
    static void check(Rules rules) {
        check(rules, NEEDED);
        check(rules, NetRules.NEEDED);
        if (Runtime.version().feature() >= 21) {
            check(rules, List.of(Set.of(ThreadRules.LAST_STEP_BEFORE_START)));
        }
    }

    private static void check(Rules rules, List<Set<String>> needed) {
        for (Set<String> alternatives : needed) {
            if (alternatives.stream().noneMatch(rules.matched::contains)) {
                throw unsupported(
                        "that JDK has none of " + alternatives + ", which the simulator must intercept", null);
            }
        }
    }
}
