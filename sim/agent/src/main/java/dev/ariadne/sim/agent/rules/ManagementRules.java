package dev.ariadne.sim.agent.rules;

/** Rules for the platform's management beans and for other facilities that monitor the JVM. */
final class ManagementRules {
    private ManagementRules() {}

    static void add(Rules rules) {
        rules.answerIf(
                "com/sun/jmx/mbeanserver/MXBeanLookup.mxbeanToObjectName(Ljava/lang/Object;)"
                        + "Ljavax/management/ObjectName;",
                "ManagementHooks.isPlatformBean",
                "ManagementHooks.registeredName");
        // Every other getter of the factory calls one of these methods.
        String factory = "java/lang/management/ManagementFactory.getPlatform";
        rules.answer(
                factory + "MXBean(Ljava/lang/Class;)Ljava/lang/management/PlatformManagedObject;",
                "ManagementHooks.bean");
        rules.answer(factory + "MXBeans(Ljava/lang/Class;)Ljava/util/List;", "ManagementHooks.beans");
        rules.answer(factory + "ManagementInterfaces()Ljava/util/Set;", "ManagementHooks.interfaces");
        rules.answer(factory + "MBeanServer()Ljavax/management/MBeanServer;", "ManagementHooks.server");
        rules.own("javax/management/MBeanServerFactory.mBeanServerList");
        rules.answer("javax/management/MBeanServerDelegate.getStamp()J", "ManagementHooks.serverStamp");
        rules.enter(
                "java/util/concurrent/locks/AbstractOwnableSynchronizer.setExclusiveOwnerThread(Ljava/lang/Thread;)V",
                "ManagementHooks.setsOwner");
        String readLock = "java/util/concurrent/locks/ReentrantReadWriteLock$ReadLock.";
        rules.after(readLock + "lock()V", "OwnedLocks.readLocked");
        rules.after(readLock + "lockInterruptibly()V", "OwnedLocks.readLocked");
        rules.returns(readLock + "tryLock()Z", "OwnedLocks.readLocked");
        rules.returns(readLock + "tryLock(JLjava/util/concurrent/TimeUnit;)Z", "OwnedLocks.readLocked");
        rules.after(readLock + "unlock()V", "OwnedLocks.readUnlocked");

        rules.answer(
                "jdk/internal/platform/Metrics.systemMetrics()Ljdk/internal/platform/Metrics;",
                "ManagementHooks.containerMetrics");
        String recorder = "jdk/jfr/internal/JVMSupport.";
        rules.answer(recorder + "isNotAvailable()Z", "ManagementHooks.lacksRecorder");
        rules.answer(recorder + "ensureWithIllegalStateException()V", "ManagementHooks.requireRecorder");
        rules.answer(recorder + "ensureWithIOException()V", "ManagementHooks.requireRecorderForIo");
    }
}
