package programs;

import static programs.Cases.tell;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import jdk.jfr.FlightRecorder;

/** Prints what the platform beans report. Lines that start with "attribute" list everything in the platform MBean server. */
public final class BeanCases {
    private BeanCases() {}

    public static void main(String[] arguments) throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        var system = ManagementFactory.getPlatformMXBean(server, OperatingSystemMXBean.class);
        tell("machine", () -> system.getAvailableProcessors() + " " + (system.getTotalMemorySize() >> 30));
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        Runtime runtime = Runtime.getRuntime();
        tell(
                "heap",
                () -> (heap.getMax() >> 30) + " " + (heap.getUsed() == runtime.totalMemory() - runtime.freeMemory()));
        tell(
                "option",
                () -> ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .getVMOption("UseCompressedOops")
                        .getValue());
        tell("servers", () -> MBeanServerFactory.findMBeanServer(null).size());
        tell("recorder", FlightRecorder::isAvailable);
        tell("blocked", BeanCases::blocked);
        tell("deadlock", BeanCases::deadlock);
        for (ObjectName name : new TreeSet<>(server.queryNames(null, null))) {
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(name).getAttributes()) {
                tell("attribute " + name + " " + attribute.getName(), () -> {
                    Object value = server.getAttribute(name, attribute.getName());
                    return value != null && value.getClass().isArray() ? "array" : value;
                });
            }
        }
    }

    private static String blocked() throws InterruptedException {
        Object monitor = new Object();
        Thread thread = new Thread(() -> {
            synchronized (monitor) {
                monitor.notifyAll();
            }
        });
        synchronized (monitor) {
            thread.start();
            Thread.sleep(10);
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId(), 5);
            return info.getThreadState() + " by " + info.getLockOwnerName() + " "
                    + info.getLockName().equals(monitor.toString()) + " " + (info.getStackTrace().length > 0);
        }
    }

    private static String deadlock() throws InterruptedException {
        ReentrantLock first = new ReentrantLock();
        ReentrantLock second = new ReentrantLock();
        Thread one = Cases.later(() -> lockBoth(first, second));
        Thread other = Cases.later(() -> lockBoth(second, first));
        Thread.sleep(500);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        String found = threads.findDeadlockedThreads().length + " " + (threads.findMonitorDeadlockedThreads() == null);
        one.join();
        other.join();
        return found;
    }

    private static boolean lockBoth(ReentrantLock outer, ReentrantLock inner) throws InterruptedException {
        outer.lock();
        try {
            Thread.sleep(100);
            return inner.tryLock(1, TimeUnit.SECONDS);
        } finally {
            outer.unlock();
        }
    }
}
