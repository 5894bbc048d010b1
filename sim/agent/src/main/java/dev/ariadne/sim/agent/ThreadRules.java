package dev.ariadne.sim.agent;

import java.util.List;

/** Rules for threads and for the executors that the JDK shares between all threads. */
final class ThreadRules {
    private ThreadRules() {}

    static void add(Rules rules) {
        threads(rules);
        processors(rules);
        executors(rules);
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
        if (JdkRules.HAS_CONTINUATIONS) {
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

    private static void executors(Rules rules) {
        rules.answer(
                "java/util/concurrent/ForkJoinPool.commonPool()Ljava/util/concurrent/ForkJoinPool;",
                "MachineHooks.commonPool");
        rules.read("java/util/concurrent/ForkJoinPool.common", "MachineHooks.asyncPool");
        rules.read("java/util/concurrent/ForkJoinPool.COMMON_PARALLELISM", "MachineHooks.parallelism");
        rules.read("java/util/concurrent/CompletableFuture.ASYNC_POOL", "MachineHooks.asyncPool");
        rules.read("java/util/concurrent/CompletableFuture$Delayer.delayer", "MachineHooks.delayer");
    }
}
