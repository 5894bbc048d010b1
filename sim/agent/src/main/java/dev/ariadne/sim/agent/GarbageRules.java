package dev.ariadne.sim.agent;

/** Rules for the heap, the garbage collector and reference objects. */
final class GarbageRules {
    private GarbageRules() {}

    static void add(Rules rules) {
        rules.call("java/lang/Runtime.gc()V", "GarbageHooks.gc");
        rules.callWithin(
                "java/util/Timer.<init>(Ljava/lang/String;Z)V",
                "java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)Ljava/lang/ref/Cleaner$Cleanable;",
                "GarbageHooks.register");
        String queue = "java/lang/ref/ReferenceQueue.";
        rules.answer(queue + "poll()Ljava/lang/ref/Reference;", "GarbageHooks.poll");
        rules.answer(queue + "remove()Ljava/lang/ref/Reference;", "GarbageHooks.remove");
        rules.answer(queue + "remove(J)Ljava/lang/ref/Reference;", "GarbageHooks.remove");
        rules.call("java/lang/Runtime.freeMemory()J", "MachineHooks.freeMemory");
        rules.call("java/lang/Runtime.totalMemory()J", "MachineHooks.totalMemory");
        rules.call("java/lang/Runtime.maxMemory()J", "MachineHooks.maxMemory");
    }
}
