package dev.ariadne.sim.agent.rules;

import dev.ariadne.sim.agent.HostSystem;

/** Collects all rules, and defines those for time and randomness. If a signature differs between releases, each variant has a rule. */
public final class JdkRules {
    /** Whether threads can run as continuations. Earlier JDKs cannot suspend a continuation that holds a monitor. */
    public static final boolean HAS_CONTINUATIONS = Runtime.version().feature() >= 24;

    private JdkRules() {}

    public static Rules all(HostSystem host) {
        Rules rules = new Rules();
        time(rules);
        monitors(rules);
        chance(rules);
        ClassRules.add(rules);
        internals(rules);
        ThreadRules.add(rules);
        ContentionRules.add(rules);
        GarbageRules.add(rules);
        ManagementRules.add(rules);
        StateRules.add(rules);
        NetRules.add(rules);
        FileRules.add(rules, host);
        HostRules.add(rules, host);
        ProcessRules.add(rules);
        SecurityManagerRules.add(rules);
        TraceRules.add(rules);
        return rules;
    }

    private static void time(Rules rules) {
        rules.call("java/lang/System.nanoTime()J", "TimeHooks.nanoTime");
        rules.call("java/lang/System.currentTimeMillis()J", "TimeHooks.currentTimeMillis");
        rules.call("jdk/internal/misc/VM.getNanoTimeAdjustment(J)J", "TimeHooks.getNanoTimeAdjustment");
        rules.search(
                "java/time/Clock",
                "java/time/Clock$SystemClock",
                "java/time/Instant",
                "java/util/Date",
                "java/util/Calendar",
                "java/util/GregorianCalendar",
                "java/util/concurrent/*");
    }

    private static void monitors(Rules rules) {
        rules.call("java/lang/Thread.holdsLock(Ljava/lang/Object;)Z", "MonitorHooks.holdsLock");
        rules.call("java/lang/Object.wait()V", "MonitorHooks.wait");
        rules.call("java/lang/Object.wait(J)V", "MonitorHooks.wait");
        rules.call("java/lang/Object.wait(JI)V", "MonitorHooks.wait");
        rules.call("java/lang/Object.notify()V", "MonitorHooks.notify");
        rules.call("java/lang/Object.notifyAll()V", "MonitorHooks.notifyAll");
        rules.search(
                "java/io/*",
                "java/lang/StringBuffer",
                // These classes parse annotations under a monitor, which can initialize an enum of the program.
                "java/lang/reflect/Executable",
                "java/lang/reflect/RecordComponent",
                "java/security/*",
                "java/text/*",
                "java/util/*",
                "javax/*",
                "sun/security/*");
        rules.waitOnMonitors("java/util/Timer", "javax/security/auth/login/Configuration");
    }

    private static void chance(Rules rules) {
        rules.call("java/lang/Object.hashCode()I", "HashHooks.hashCode");
        rules.call("java/lang/System.identityHashCode(Ljava/lang/Object;)I", "HashHooks.identityHashCode");
        rules.callWithin(
                "jdk/internal/foreign/layout/ValueLayouts$AbstractValueLayout",
                "java/util/Objects.hash([Ljava/lang/Object;)I",
                "ClassHashes.unfiltered");
        rules.answer("java/lang/Class.getName()Ljava/lang/String;", "Names.mayBeUnstable", "Names.getName");
        rules.after("java/lang/StackTraceElement.computeFormat()V", "Names.settle");
        rules.call("java/lang/Math.random()D", "ChanceHooks.random");
        rules.answer("java/util/Random.seedUniquifier()J", "ChanceHooks.seed");
        String local = "java/util/concurrent/ThreadLocalRandom.localInit()V";
        rules.callWithin(local, "java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J", "ChanceHooks.getAndAdd");
        rules.callWithin(local, "java/util/concurrent/atomic/AtomicInteger.addAndGet(I)I", "ChanceHooks.addAndGet");
        rules.callWithin(
                "java/util/concurrent/ThreadLocalRandom.nextSecondarySeed()I",
                "java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J",
                "ThreadRandomHooks.firstSecondarySeed");
        rules.callWithin(
                "java/util/SplittableRandom.<init>()V",
                "java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J",
                "ChanceHooks.getAndAdd");
        rules.callWithin(
                "java/util/concurrent/Executors$DefaultThreadFactory.<init>()V",
                "java/util/concurrent/atomic/AtomicInteger.getAndIncrement()I",
                "ChanceHooks.getAndIncrement");
        rules.answer("java/util/concurrent/ForkJoinPool.getAndAddPoolIds(I)I", "ChanceHooks.poolId");
        rules.answer("java/util/concurrent/ForkJoinPool.nextPoolId()I", "ChanceHooks.poolId");
        rules.read("java/util/ImmutableCollections.SALT32L", "ChanceHooks.salt");
        rules.read("java/util/ImmutableCollections.REVERSE", "ChanceHooks.reverse");
        rules.search(
                "java/lang/Object",
                "java/util/Random",
                "java/util/HashMap",
                "java/util/IdentityHashMap",
                "java/util/WeakHashMap",
                "java/util/Hashtable",
                "java/util/Objects",
                "java/util/ImmutableCollections*");
    }

    private static void internals(Rules rules) {
        // All runs share the JVM's table of method types, so a thread that uses it can be blocked by a thread of
        // another run.
        rules.outside("java/lang/invoke/MethodType.makeImpl(Ljava/lang/Class;[Ljava/lang/Class;Z)"
                + "Ljava/lang/invoke/MethodType;");
        // Flight Recorder records the errors of all threads under its own locks.
        rules.outside(
                "jdk/jfr/internal/StringPool.addString(Ljava/lang/String;)J",
                "jdk/jfr/internal/StringPool.addString(Ljava/lang/String;Z)J"); // in later releases
        rules.outside(
                "jdk/internal/platform/SystemMetrics.instance()Ljdk/internal/platform/Metrics;",
                "jdk/internal/loader/BuiltinClassLoader.loadClassOrNull(Ljava/lang/String;Z)Ljava/lang/Class;",
                "jdk/internal/loader/BuiltinClassLoader.findResource(Ljava/lang/String;)Ljava/net/URL;",
                "jdk/internal/loader/BuiltinClassLoader$1.hasNext()Z", // opens the class path's jars on first use
                "jdk/internal/loader/BuiltinClassLoader.findResources(Ljava/lang/String;)Ljava/util/Enumeration;");
        rules.search("java/lang/System", "java/lang/Throwable", "java/lang/ThreadGroup");
        String trace = "java/lang/StackTraceElement.of(";
        rules.result(trace + "Ljava/lang/Throwable;I)[Ljava/lang/StackTraceElement;", "StackHooks.shown");
        rules.result(trace + "Ljava/lang/Object;I)[Ljava/lang/StackTraceElement;", "StackHooks.shown");
    }
}
