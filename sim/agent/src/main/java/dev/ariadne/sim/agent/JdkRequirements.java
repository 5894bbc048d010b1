package dev.ariadne.sim.agent;

import java.util.List;
import java.util.Set;

/** What must have matched: of each line at least one, since releases differ in the signature. */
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

    /** @throws IllegalStateException if there is nothing on this JDK that a hook is for */
    static void check(Rules rules) {
        check(rules, NEEDED);
        check(rules, NetRules.NEEDED);
    }

    private static void check(Rules rules, List<Set<String>> needed) {
        for (Set<String> alternatives : needed) {
            if (alternatives.stream().noneMatch(rules.matched::contains)) {
                throw new IllegalStateException("JDK " + Runtime.version() + " has none of " + alternatives
                        + ", through which simulated threads would get out of the simulation;"
                        + " use a JDK that this version of Ariadne knows, such as 17 or 25");
            }
        }
    }
}
