package dev.ariadne.sim.agent;

/** The rules for what a process is to its operating system. */
final class ProcessRules {
    private ProcessRules() {}

    static void add(Rules rules) {
        rules.answer("java/lang/ProcessBuilder.start()Ljava/lang/Process;", "ProcessHooks.start");
        rules.answer("java/lang/Runtime.load0(Ljava/lang/Class;Ljava/lang/String;)V", "ProcessHooks.load");
        rules.answer("java/lang/Runtime.loadLibrary0(Ljava/lang/Class;Ljava/lang/String;)V", "ProcessHooks.load");
        rules.answer("java/lang/ProcessHandleImpl.pid()J", "ProcessHooks.pid");
        rules.call("java/lang/Runtime.availableProcessors()I", "MachineHooks.availableProcessors");
        rules.answer("java/lang/Runtime.exit(I)V", "MachineHooks.exit");
        rules.answer("java/lang/Runtime.halt(I)V", "MachineHooks.halt");
        rules.answer("java/lang/Runtime.addShutdownHook(Ljava/lang/Thread;)V", "MachineHooks.addShutdownHook");
        rules.answer("java/lang/Runtime.removeShutdownHook(Ljava/lang/Thread;)Z", "MachineHooks.removeShutdownHook");
        rules.read("java/lang/System.props", "MachineHooks.properties");
        rules.read("java/lang/System.out", "MachineHooks.out");
        rules.read("java/lang/System.err", "MachineHooks.err");
        rules.answer("java/lang/System.setProperties(Ljava/util/Properties;)V", "MachineHooks.setProperties");
        rules.answer("java/lang/System.getenv()Ljava/util/Map;", "MachineHooks.getenv");
        rules.answer("java/lang/System.getenv(Ljava/lang/String;)Ljava/lang/String;", "MachineHooks.getenv");
        rules.answer("java/lang/System.setOut(Ljava/io/PrintStream;)V", "MachineHooks.setOut");
        rules.answer("java/lang/System.setErr(Ljava/io/PrintStream;)V", "MachineHooks.setErr");
    }
}
