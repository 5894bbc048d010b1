package dev.ariadne.sim.agent;

import java.util.List;

/** The rules for threads, time, chance and the process. Signatures that differ between releases stand side by side. */
final class JdkRules {
    /** Whether {@code hook.Continuations} are there: before, code that holds a monitor could not be left. */
    static final boolean HAS_CONTINUATIONS = Runtime.version().feature() >= 24;

    private JdkRules() {}

    static Rules all() {
        Rules rules = new Rules();
        time(rules);
        threads(rules);
        garbage(rules);
        monitors(rules);
        chance(rules);
        reflection(rules);
        processors(rules);
        machine(rules);
        NetRules.add(rules);
        FileRules.add(rules);
        ProcessRules.add(rules);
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

    private static void threads(Rules rules) {
        rules.before("java/lang/Thread.start()V", "ThreadHooks.starts");
        rules.before("java/lang/Thread.start(Ljdk/internal/vm/ThreadContainer;)V", "ThreadHooks.starts");
        rules.leaveOut(
                "java/lang/Thread.dispatchUncaughtException(Ljava/lang/Throwable;)V", "ThreadHooks.isUncaughtSettled");
        rules.before("java/lang/Thread.exit()V", "ThreadHooks.ending");
        rules.after("java/lang/Thread.exit()V", "ThreadHooks.ends");
        rules.answer("java/lang/Thread.nextThreadID()J", "ThreadHooks.nextId");
        rules.answer("java/lang/Thread$ThreadIdentifiers.next()J", "ThreadHooks.nextId");
        rules.answer("java/lang/Thread.getId()J", "ThreadHooks.isNumbered", "ThreadHooks.number");
        rules.answer("java/lang/Thread.threadId()J", "ThreadHooks.isNumbered", "ThreadHooks.number");
        rules.answer("java/lang/Thread.nextThreadNum()I", "ChanceHooks.threadName");
        rules.answer("java/lang/Thread$ThreadNumbering.next()I", "ChanceHooks.threadName");
        rules.answer("java/lang/Thread.interrupt()V", "ThreadHooks.isSimulated", "ThreadHooks.interrupt");
        rules.answer("java/lang/Thread.isInterrupted()Z", "ThreadHooks.isSimulated", "ThreadHooks.isInterrupted");
        rules.answer("java/lang/Thread.interrupted()Z", "ThreadHooks.isCurrentSimulated", "ThreadHooks.interrupted");
        rules.call("java/lang/Thread.sleep(J)V", "ThreadHooks.sleep");
        rules.call("java/lang/Thread.sleep(JI)V", "ThreadHooks.sleep");
        rules.call("java/lang/Thread.yield()V", "ThreadHooks.yieldNow");
        rules.call("java/lang/Thread.onSpinWait()V", "ThreadHooks.onSpinWait");
        rules.call("java/lang/Thread.join()V", "ThreadHooks.join");
        rules.call("java/lang/Thread.join(J)V", "ThreadHooks.join");
        rules.call("java/lang/Thread.join(JI)V", "ThreadHooks.join");
        rules.call("java/lang/Thread.isAlive()Z", "ThreadHooks.isAlive");
        rules.call("jdk/internal/misc/Unsafe.park(ZJ)V", "ThreadHooks.park");
        rules.call("jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)V", "ThreadHooks.unpark");
        if (HAS_CONTINUATIONS) {
            rules.callWithin("java/lang/Thread", "java/lang/Thread.start0()V", "ContinuationThreads.start");
            String carrier = ".currentCarrierThread()Ljava/lang/Thread;";
            rules.callWithin("java/lang/ThreadLocal", "java/lang/Thread" + carrier, "ContinuationThreads.carrier");
            rules.search("java/lang/ThreadLocal");
            for (String user : List.of("ThreadLocalRandom", "ForkJoinPool", "ForkJoinWorkerThread")) {
                rules.callWithin(
                        "java/util/concurrent/" + user,
                        "jdk/internal/access/JavaLangAccess" + carrier,
                        "ContinuationThreads.carrier");
            }
        }
        rules.search("java/lang/ThreadBuilders", "java/lang/ThreadBuilders$BoundVirtualThread");
        // Virtual threads of a machine are each bound to a thread of their own, as on a JVM that knows no better.
        rules.answer("jdk/internal/vm/ContinuationSupport.isSupported()Z", "StateHooks.hasContinuations");
        rules.answer(
                "java/lang/Thread.getState()Ljava/lang/Thread$State;", "ThreadHooks.isSimulated", "StateHooks.state");
        rules.answer(
                "java/lang/Thread.threadState()Ljava/lang/Thread$State;",
                "ThreadHooks.isSimulated",
                "StateHooks.state");
        rules.answer("java/lang/Thread.getStackTrace()[Ljava/lang/StackTraceElement;", "StateHooks.stack");
        rules.answer("java/lang/Thread.getAllStackTraces()Ljava/util/Map;", "StateHooks.stacks");
        rules.call("java/lang/Thread.sleep(Ljava/time/Duration;)V", "ThreadHooks.sleep");
        rules.call("java/lang/Thread.join(Ljava/time/Duration;)Z", "ThreadHooks.join");
    }

    /** What the collector of garbage tells, which it does at a moment of its own. */
    private static void garbage(Rules rules) {
        rules.call("java/lang/Runtime.gc()V", "GarbageHooks.gc");
        rules.callWithin(
                "java/util/Timer.<init>(Ljava/lang/String;Z)V",
                "java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)Ljava/lang/ref/Cleaner$Cleanable;",
                "GarbageHooks.register");
        String queue = "java/lang/ref/ReferenceQueue.";
        rules.answer(queue + "poll()Ljava/lang/ref/Reference;", "GarbageHooks.poll");
        rules.answer(queue + "remove()Ljava/lang/ref/Reference;", "GarbageHooks.remove");
        rules.answer(queue + "remove(J)Ljava/lang/ref/Reference;", "GarbageHooks.remove");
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
        rules.answer("java/lang/Class.getName()Ljava/lang/String;", "Names.isHidden", "Names.getName");
        rules.after("java/lang/StackTraceElement.computeFormat()V", "Names.settle");
        rules.call("java/lang/Math.random()D", "ChanceHooks.random");
        rules.answer("java/util/Random.seedUniquifier()J", "ChanceHooks.seed");
        rules.answer("java/security/SecureRandom.nextBytes([B)V", "ChanceHooks.nextBytes");
        String local = "java/util/concurrent/ThreadLocalRandom.localInit()V";
        rules.callWithin(local, "java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J", "ChanceHooks.getAndAdd");
        rules.callWithin(local, "java/util/concurrent/atomic/AtomicInteger.addAndGet(I)I", "ChanceHooks.addAndGet");
        rules.callWithin(
                "java/util/SplittableRandom.<init>()V",
                "java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J",
                "ChanceHooks.getAndAdd");
        rules.own("java/util/Collections.r"); // which shuffles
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

    private static void reflection(Rules rules) {
        for (String member : List.of("Method", "Constructor")) {
            String all = member + "s()[Ljava/lang/reflect/" + member + ";";
            rules.result("java/lang/Class.get" + all, "ReflectionHooks.sorted");
            rules.result("java/lang/Class.getDeclared" + all, "ReflectionHooks.sorted");
        }
    }

    /** What the JDK has once made of the number of processors, which decides how often threads look again before they wait. */
    private static void processors(Rules rules) {
        String concurrent = "java/util/concurrent/";
        for (String type : List.of("ConcurrentHashMap", "atomic/Striped64", "Phaser", "Exchanger")) {
            rules.read(concurrent + type + ".NCPU", "ProcessorHooks.all");
        }
        rules.read(concurrent + "Exchanger.FULL", "ProcessorHooks.half");
        rules.read(concurrent + "Phaser.SPINS_PER_ARRIVAL", "ProcessorHooks.spins");
        rules.read(concurrent + "LinkedTransferQueue$DualNode.isUniprocessor", "ProcessorHooks.isOne");
    }

    private static void machine(Rules rules) {
        rules.call("java/lang/Runtime.availableProcessors()I", "MachineHooks.availableProcessors");
        rules.call("java/lang/Runtime.freeMemory()J", "MachineHooks.freeMemory");
        rules.call("java/lang/Runtime.totalMemory()J", "MachineHooks.totalMemory");
        rules.call("java/lang/Runtime.maxMemory()J", "MachineHooks.maxMemory");
        rules.answer("java/lang/Runtime.exit(I)V", "MachineHooks.exit");
        rules.answer("java/lang/Runtime.halt(I)V", "MachineHooks.halt");
        rules.answer("java/lang/Runtime.addShutdownHook(Ljava/lang/Thread;)V", "MachineHooks.addShutdownHook");
        rules.answer("java/lang/Runtime.removeShutdownHook(Ljava/lang/Thread;)Z", "MachineHooks.removeShutdownHook");
        rules.read("java/net/HttpURLConnection.followRedirects", "StaticHooks.followRedirects");
        rules.answer("java/net/HttpURLConnection.setFollowRedirects(Z)V", "StaticHooks.setFollowRedirects");
        String property = "Property(Ljava/lang/String;";
        rules.answer("java/security/Security.get" + property + ")Ljava/lang/String;", "StaticHooks.getProperty");
        rules.answer("java/security/Security.set" + property + "Ljava/lang/String;)V", "StaticHooks.setProperty");
        rules.own(
                "java/lang/Thread.defaultUncaughtExceptionHandler",
                "java/util/Locale.defaultLocale",
                "java/util/Locale.defaultDisplayLocale",
                "java/util/Locale.defaultFormatLocale",
                "java/util/TimeZone.defaultTimeZone",
                "javax/security/auth/login/Configuration.configuration",
                "java/util/logging/LogManager.manager",
                "java/util/logging/Logger.global");
        rules.callWithin(
                "java/util/logging/LogRecord.<init>(Ljava/util/logging/Level;Ljava/lang/String;)V",
                "java/util/concurrent/atomic/AtomicLong.getAndIncrement()J",
                "ChanceHooks.logRecord");
        rules.search("java/util/logging/*");
        rules.answer(
                "java/lang/management/ManagementFactory.getPlatformMBeanServer()Ljavax/management/MBeanServer;",
                "MachineHooks.beans");
        // The JVM keeps one table of types for all runs, and a thread of one may wait there for a thread of another.
        rules.outside("java/lang/invoke/MethodType.makeImpl(Ljava/lang/Class;[Ljava/lang/Class;Z)"
                + "Ljava/lang/invoke/MethodType;");
        // Flight Recorder writes down errors of all threads, with locks of its own.
        rules.outside(
                "jdk/jfr/internal/StringPool.addString(Ljava/lang/String;)J",
                "jdk/jfr/internal/StringPool.addString(Ljava/lang/String;Z)J"); // in later releases
        rules.outside(
                "sun/security/jca/ProviderConfig.getProvider()Ljava/security/Provider;",
                "javax/net/ssl/SSLContext.getDefault()Ljavax/net/ssl/SSLContext;",
                "jdk/internal/platform/SystemMetrics.instance()Ljdk/internal/platform/Metrics;",
                "jdk/internal/loader/BuiltinClassLoader.loadClassOrNull(Ljava/lang/String;Z)Ljava/lang/Class;",
                "jdk/internal/loader/BuiltinClassLoader.findResource(Ljava/lang/String;)Ljava/net/URL;",
                "jdk/internal/loader/BuiltinClassLoader.findResources(Ljava/lang/String;)Ljava/util/Enumeration;");
        rules.read("java/lang/System.props", "MachineHooks.properties");
        rules.read("java/lang/System.out", "MachineHooks.out");
        rules.read("java/lang/System.err", "MachineHooks.err");
        rules.answer("java/lang/System.setProperties(Ljava/util/Properties;)V", "MachineHooks.setProperties");
        rules.answer("java/lang/System.getenv()Ljava/util/Map;", "MachineHooks.getenv");
        rules.answer("java/lang/System.getenv(Ljava/lang/String;)Ljava/lang/String;", "MachineHooks.getenv");
        rules.answer("java/lang/System.setOut(Ljava/io/PrintStream;)V", "MachineHooks.setOut");
        rules.answer("java/lang/System.setErr(Ljava/io/PrintStream;)V", "MachineHooks.setErr");
        rules.search("java/lang/System", "java/lang/Throwable", "java/lang/ThreadGroup");
        String trace = "java/lang/StackTraceElement.of(";
        rules.result(trace + "Ljava/lang/Throwable;I)[Ljava/lang/StackTraceElement;", "StackHooks.shown");
        rules.result(trace + "Ljava/lang/Object;I)[Ljava/lang/StackTraceElement;", "StackHooks.shown");
        rules.answer(
                "java/util/concurrent/ForkJoinPool.commonPool()Ljava/util/concurrent/ForkJoinPool;",
                "MachineHooks.commonPool");
        rules.read("java/util/concurrent/ForkJoinPool.common", "MachineHooks.asyncPool");
        rules.read("java/util/concurrent/ForkJoinPool.COMMON_PARALLELISM", "MachineHooks.parallelism");
        rules.read("java/util/concurrent/CompletableFuture.ASYNC_POOL", "MachineHooks.asyncPool");
        rules.read("java/util/concurrent/CompletableFuture$Delayer.delayer", "MachineHooks.delayer");
    }
}
