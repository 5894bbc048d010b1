package dev.ariadne.sim.agent;

import java.util.List;
import java.util.Set;

/** Checks that the essential rules have matched. Each set lists the signatures that one method has in different releases. */
final class JdkRequirements {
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

    /** @throws IllegalStateException if this JDK lacks a method that must be intercepted */
    static void check(Rules rules) {
        check(rules, NEEDED);
        check(rules, NetRules.NEEDED);
    }

    private static void check(Rules rules, List<Set<String>> needed) {
        for (Set<String> alternatives : needed) {
            if (alternatives.stream().noneMatch(rules.matched::contains)) {
                throw new IllegalStateException("JDK " + Runtime.version() + " has none of " + alternatives
                        + ", which the simulator must intercept. Use a JDK from 17 to 25.");
            }
        }
    }
}
