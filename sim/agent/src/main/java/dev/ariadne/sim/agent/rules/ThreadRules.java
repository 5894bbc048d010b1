package dev.ariadne.sim.agent.rules;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Rules for threads and for the executors that the JDK shares between all threads. */
final class ThreadRules {
    /** The last method that can reject a thread that is started in a container, such as an executor or a task scope. */
    static final String LAST_STEP_BEFORE_START =
            "java/lang/Thread.inheritScopedValueBindings(Ljdk/internal/vm/ThreadContainer;)V";

    private ThreadRules() {}

    static void add(Rules rules) {
        threads(rules);
        scopes(rules);
        groups(rules);
        failures(rules);
        tasks(rules);
        processors(rules);
        executors(rules);
    }

    private static void threads(Rules rules) {
        rules.before("java/lang/Thread.start()V", "ThreadHooks.starts");
        if (Runtime.version().feature() >= 21) {
            rules.after(LAST_STEP_BEFORE_START, "ThreadHooks.startsInContainer");
        } else {
            rules.before("java/lang/Thread.start(Ljdk/internal/vm/ThreadContainer;)V", "ThreadHooks.starts");
        }
        rules.before("java/lang/Thread.exit()V", "ThreadHooks.ending");
        rules.after("java/lang/Thread.exit()V", "ThreadHooks.ends");
        rules.answer("java/lang/Thread.nextThreadID()J", "ThreadIds.nextId");
        rules.answer("java/lang/Thread$ThreadIdentifiers.next()J", "ThreadIds.nextId");
        rules.answer("java/lang/Thread.getId()J", "ThreadIds.isNumbered", "ThreadIds.number");
        rules.answer("java/lang/Thread.threadId()J", "ThreadIds.isNumbered", "ThreadIds.number");
        rules.answer("java/lang/Thread.nextThreadNum()I", "ChanceHooks.threadName");
        rules.answer("java/lang/Thread$ThreadNumbering.next()I", "ChanceHooks.threadName");
        rules.answer("java/lang/Thread.interrupt()V", "ThreadHooks.isSimulated", "ThreadHooks.interrupt");
        rules.answer("java/lang/Thread.isInterrupted()Z", "ThreadHooks.isSimulated", "ThreadHooks.isInterrupted");
        rules.answer("java/lang/Thread.interrupted()Z", "ThreadHooks.isCurrentSimulated", "ThreadHooks.interrupted");
        waiting(rules);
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
        // Each virtual thread of a machine is bound to its own thread, as on a JVM without continuation support.
        rules.answer("jdk/internal/vm/ContinuationSupport.isSupported()Z", "StateHooks.hasContinuations");
        rules.answer(
                "java/lang/Thread.getState()Ljava/lang/Thread$State;", "ThreadHooks.isSimulated", "StateHooks.state");
        rules.answer(
                "java/lang/Thread.threadState()Ljava/lang/Thread$State;",
                "ThreadHooks.isSimulated",
                "StateHooks.state");
        rules.answer("java/lang/Thread.getStackTrace()[Ljava/lang/StackTraceElement;", "StateHooks.stack");
        rules.answer("java/lang/Thread.getAllStackTraces()Ljava/util/Map;", "StateHooks.stacks");
    }

    /**
     * Intercepts the waiting methods in their bodies. Methods that are native, synchronized or intrinsic on this JDK are intercepted at their call
     * sites.
     */
    private static void waiting(Rules rules) {
        String thread = "java/lang/Thread.";
        BiConsumer<String, String> dependsOnJdk = Runtime.version().feature() >= 21 ? rules::answer : rules::call;
        dependsOnJdk.accept(thread + "sleep(J)V", "ThreadHooks.sleep");
        dependsOnJdk.accept(thread + "yield()V", "ThreadHooks.yieldNow");
        dependsOnJdk.accept(thread + "join(J)V", "ThreadHooks.join");
        dependsOnJdk.accept(thread + "join(JI)V", "ThreadHooks.join");
        rules.answer(thread + "sleep(JI)V", "ThreadHooks.sleep");
        rules.answer(thread + "sleep(Ljava/time/Duration;)V", "ThreadHooks.sleep");
        rules.answer(thread + "join()V", "ThreadHooks.join");
        rules.answer(thread + "join(Ljava/time/Duration;)Z", "ThreadHooks.join");
        rules.answer(thread + "isAlive()Z", "ThreadHooks.isSimulated", "ThreadHooks.isAlive");
        rules.call(thread + "onSpinWait()V", "ThreadHooks.onSpinWait");
        if (Runtime.version().feature() < 20) { // later releases throw UnsupportedOperationException
            rules.answer(thread + "stop()V", "ThreadHooks.isSimulated", "ThreadHooks.stop");
            rules.answer(thread + "suspend()V", "ThreadHooks.isSimulated", "ThreadHooks.suspend");
        }
    }

    /** Adds the rules for structured concurrency and scoped values. */
    private static void scopes(Rules rules) {
        // A thread that ends inside a scope waits for its subtasks, which do not run again in a killed process.
        rules.leaveOut("jdk/internal/vm/StackableScope.popAll()V", "ThreadHooks.isCurrentKilled");
        // The misses of this cache depend on the JDK's own scoped values, so they must not use the thread's random
        // numbers.
        rules.outside("java/lang/ScopedValue$Cache.chooseVictim()Z");
        String scope = "java/util/concurrent/StructuredTaskScope";
        for (String subtask : List.of(scope + "$SubtaskImpl", scope + "Impl$SubtaskImpl")) {
            rules.enter(
                    subtask + "$AltResult.<init>(L" + scope + "$Subtask$State;Ljava/lang/Throwable;)V",
                    "FailureHooks.subtaskEnded");
            rules.returns(subtask + ".exception()Ljava/lang/Throwable;", "FailureHooks.subtaskException");
        }
    }

    private static void groups(Rules rules) {
        rules.answer("java/lang/Thread.getAllThreads()[Ljava/lang/Thread;", "ThreadGroupHooks.platformThreads");
        rules.returns("java/lang/Thread.getThreadGroup()Ljava/lang/ThreadGroup;", "ThreadGroupHooks.groupOf");
        String worker = "java/util/concurrent/ForkJoinWorkerThread";
        for (String type : List.of("java/lang/Thread", worker, worker + "$InnocuousForkJoinWorkerThread")) {
            rules.callWithin(
                    type,
                    "java/lang/ClassLoader.getSystemClassLoader()Ljava/lang/ClassLoader;",
                    "ThreadHooks.systemLoader");
        }
        rules.search("jdk/internal/misc/InnocuousThread");
        for (String field : List.of(
                "java/lang/Thread$Constants.VTHREAD_GROUP",
                "jdk/internal/misc/InnocuousThread.INNOCUOUSTHREADGROUP",
                "java/util/concurrent/ForkJoinWorkerThread$InnocuousForkJoinWorkerThread.innocuousThreadGroup")) {
            rules.read(field, "ThreadGroupHooks.own");
        }
    }

    private static void failures(Rules rules) {
        String thrown = "Ljava/lang/Throwable;";
        rules.answer(
                "java/lang/Thread.dispatchUncaughtException(" + thrown + ")V",
                "ThreadHooks.isSimulated",
                "FailureHooks.dispatch");
        rules.enter(
                "java/lang/ThreadGroup.uncaughtException(Ljava/lang/Thread;" + thrown + ")V", "FailureHooks.handled");

        String task = "java/util/concurrent/FutureTask.";
        rules.enter(task + "setException(" + thrown + ")V", "FailureHooks.captured");
        rules.enter(task + "report(I)Ljava/lang/Object;", "FailureHooks.retrieved");
        rules.enter(task + "exceptionNow()" + thrown, "FailureHooks.retrieved");
        rules.enter(task + "cancel(Z)Z", "ExecutorHooks.cancels");
        rules.enter(
                "java/util/concurrent/ScheduledThreadPoolExecutor.delayedExecute(Ljava/util/concurrent/RunnableScheduledFuture;)V",
                "ExecutorHooks.schedules");

        String forked = "java/util/concurrent/ForkJoinTask.";
        rules.enter(forked + "trySetThrown(" + thrown + ")I", "FailureHooks.captured");
        rules.enter(forked + "trySetThrown(" + thrown + ")Z", "FailureHooks.captured");
        rules.enter(forked + "getThrowableException()" + thrown, "FailureHooks.retrieved");
        rules.enter(forked + "getException(Z)" + thrown, "FailureHooks.retrieved");

        String future = "java/util/concurrent/CompletableFuture";
        String result = "(Ljava/lang/Object;";
        rules.enter(future + ".encodeThrowable(" + thrown + ")L" + future + "$AltResult;", "FailureHooks.captured");
        rules.enter(future + ".exceptionNow()" + thrown, "FailureHooks.retrieved");
        for (String report : List.of(".reportGet", ".reportJoin")) {
            rules.enter(future + report + result + ")Ljava/lang/Object;", "FailureHooks.reported");
            rules.enter(future + report + result + "Ljava/lang/String;)Ljava/lang/Object;", "FailureHooks.reported");
        }
        Map.of("WhenComplete", "BiConsumer", "Handle", "BiFunction", "Exceptionally", "Function")
                .forEach((stage, action) -> rules.enter(
                        future + ".uni" + stage + result + "Ljava/util/function/" + action + ";L" + future + "$Uni"
                                + stage + ";)Z",
                        "FailureHooks.reported"));
    }

    /** Adds the rules that count the tasks of the JDK's pools and schedulers. */
    private static void tasks(Rules rules) {
        String pool = "java/util/concurrent/ThreadPoolExecutor.";
        rules.enter(pool + "execute(Ljava/lang/Runnable;)V", "TaskHooks.executes");
        rules.enter(pool + "getTask()Ljava/lang/Runnable;", "TaskHooks.awaitsTask");

        String scheduler = "java/util/concurrent/ScheduledThreadPoolExecutor.";
        rules.enter(scheduler + "triggerTime(JLjava/util/concurrent/TimeUnit;)J", "TaskHooks.delays");
        rules.enter(
                scheduler + "reExecutePeriodic(Ljava/util/concurrent/RunnableScheduledFuture;)V", "TaskHooks.repeats");

        rules.enter("java/util/Timer.schedule(Ljava/util/TimerTask;J)V", "TaskHooks.delaysOnTimer");
        rules.enter("java/util/TaskQueue.rescheduleMin(J)V", "TaskHooks.repeatsOnTimer");

        String delayed = "java/util/concurrent/DelayScheduler$ScheduledForkJoinTask.";
        rules.enter(
                delayed
                        + "<init>(JJZLjava/lang/Runnable;Ljava/util/concurrent/Callable;Ljava/util/concurrent/ForkJoinPool;)V",
                "TaskHooks.delaysOnForkJoinPool");
        rules.returns(delayed + "postExec()Z", "TaskHooks.ranOnForkJoinPool");
    }

    /**
     * Adds rules for the constants that the JDK derives from the number of processors. These constants determine how long threads spin before they
     * block.
     */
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
        rules.read("java/util/concurrent/ForkJoinPool.COMMON_PARALLELISM", "CommonPoolHooks.parallelism");
        rules.read("java/util/concurrent/ForkJoinPool.COMMON_MAX_SPARES", "CommonPoolHooks.maximumSpares");
        rules.read("java/util/stream/AbstractTask.LEAF_TARGET", "CommonPoolHooks.leafTarget");
        rules.read("java/util/concurrent/SubmissionPublisher.ASYNC_POOL", "CommonPoolHooks.asyncExecutor");
        rules.read("java/util/concurrent/CompletableFuture.USE_COMMON_POOL", "CommonPoolHooks.isUsedForAsync");
        rules.read("java/util/concurrent/CompletableFuture.ASYNC_POOL", "CommonPoolHooks.asyncExecutor");
        rules.read("java/util/concurrent/CompletableFuture$Delayer.delayer", "MachineHooks.delayer");

        String future = "java/util/concurrent/CompletableFuture";
        String timeout = "JLjava/util/concurrent/TimeUnit;)L" + future + ";";
        rules.enter(future + ".orTimeout(" + timeout, "FutureTimeoutHooks.orTimeout");
        rules.enter(future + ".completeOnTimeout(Ljava/lang/Object;" + timeout, "FutureTimeoutHooks.completeOnTimeout");
        rules.enter(future + "$Timeout.run()V", "FutureTimeoutHooks.expires");
        rules.enter(future + "$DelayedCompleter.run()V", "FutureTimeoutHooks.expires");
    }
}
