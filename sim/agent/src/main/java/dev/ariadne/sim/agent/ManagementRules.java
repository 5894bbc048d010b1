package dev.ariadne.sim.agent;

/** Rules for the platform's management beans. */
final class ManagementRules {
    private ManagementRules() {}

    static void add(Rules rules) {
        String management = "sun/management/VMManagementImpl.";
        rules.answer(management + "getVmId()Ljava/lang/String;", "ProcessHooks.getVmId");
        rules.answer(management + "getUptime()J", "ProcessHooks.getUptime");
        rules.answer(management + "getStartupTime()J", "ProcessHooks.getStartupTime");
        rules.answer(
                "java/lang/management/ManagementFactory.getPlatformMBeanServer()Ljavax/management/MBeanServer;",
                "MachineHooks.beans");
    }
}
