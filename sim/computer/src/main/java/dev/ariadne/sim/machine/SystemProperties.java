package dev.ariadne.sim.machine;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.hook.process.StartupProperties;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.thread.SimThread;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The system properties and environment variables of a new process. Programs log them and branch on them, so they are the same on every
 * host. Only the JDK's feature version and its directory come from the running JVM.
 */
final class SystemProperties {
    static final String WORKING_DIRECTORY = "/";

    private static final String USER = "ariadne";
    private static final String HOME = "/";
    private static final String VENDOR = "Ariadne";
    private static final String SPECIFICATION_VENDOR = "Oracle Corporation";
    private static final int FEATURE = Runtime.version().feature();

    /** The update number is higher than that of any real release, so that libraries do not enable workarounds for bugs in early updates. */
    private static final String VERSION = FEATURE + ".0.99";

    /** The order is fixed because the iteration order of colliding keys depends on their insertion order. */
    private static final ImmutableMap<String, String> STANDARD = standard();

    static {
        StartupProperties.listen((name, value) -> SimThread.simulate(() -> Secrets.learnSetting(name, value)));
    }

    private SystemProperties() {}

    private static ImmutableMap<String, String> standard() {
        String javaHome = MachinePaths.text(String.valueOf(System.getProperty("java.home")));
        ImmutableMap.Builder<String, String> all = ImmutableMap.<String, String>builder()
                .put("java.home", javaHome)
                .put("java.version", VERSION)
                .put("java.version.date", "2025-10-21")
                .put("java.vendor", VENDOR)
                .put("java.vendor.url", "https://openjdk.org/")
                .put("java.vendor.url.bug", "https://bugs.openjdk.org/")
                .put("java.runtime.name", "OpenJDK Runtime Environment")
                .put("java.runtime.version", VERSION + "+1")
                .put("java.specification.name", "Java Platform API Specification")
                .put("java.specification.vendor", SPECIFICATION_VENDOR)
                .put("java.specification.version", String.valueOf(FEATURE))
                .put("java.vm.name", "OpenJDK 64-Bit Server VM")
                .put("java.vm.vendor", VENDOR)
                .put("java.vm.version", VERSION + "+1")
                .put("java.vm.info", "mixed mode")
                .put("java.vm.specification.name", "Java Virtual Machine Specification")
                .put("java.vm.specification.vendor", SPECIFICATION_VENDOR)
                .put("java.vm.specification.version", String.valueOf(FEATURE))
                .put("java.class.version", (44 + FEATURE) + ".0")
                .put("java.library.path", "/usr/java/packages/lib:/usr/lib64:/lib64:/lib:/usr/lib")
                .put("java.io.tmpdir", "/tmp")
                .put("jdk.debug", "release")
                .put("os.name", "Linux")
                .put("os.arch", "amd64")
                .put("os.version", "6.1.0")
                .put("file.separator", "/")
                .put("path.separator", ":")
                .put("line.separator", "\n")
                .put("user.name", USER)
                .put("user.home", HOME)
                .put("user.dir", WORKING_DIRECTORY)
                .put("user.timezone", "UTC")
                .put("user.language", "en")
                .put("user.country", "US")
                .put("file.encoding", "UTF-8")
                .put("native.encoding", "UTF-8")
                .put("sun.jnu.encoding", "UTF-8")
                .put("sun.arch.data.model", "64")
                .put("sun.boot.library.path", javaHome + "/lib")
                .put("sun.cpu.endian", "little")
                .put("sun.io.unicode.encoding", "UnicodeLittle")
                .put("sun.java.launcher", "SUN_STANDARD")
                .put("sun.management.compiler", "HotSpot 64-Bit Tiered Compilers");
        if (FEATURE >= 19) {
            all.put("stdout.encoding", "UTF-8").put("stderr.encoding", "UTF-8");
        }
        if (FEATURE >= 25) {
            all.put("stdin.encoding", "UTF-8");
        }
        return all.buildOrThrow();
    }

    /**
     * Returns the system properties of a new process.
     *
     * @param overrides the properties that the test has set
     */
    static Properties of(Body body, String classPath, Map<String, String> overrides) {
        Properties all = new Properties();
        STANDARD.forEach(all::setProperty);
        all.setProperty("user.dir", body.workingDirectory());
        all.setProperty("sun.java.command", body.launcherCommand());
        all.setProperty("java.class.path", classPath);
        overrides.forEach(all::setProperty);
        SimThread.simulate(() -> overrides.forEach(Secrets::learnSetting));
        return all;
    }

    /**
     * Returns the environment of a new process.
     *
     * @param overrides the variables that the test has set
     */
    static Map<String, String> environment(Body body, String hostName, Map<String, String> overrides) {
        Map<String, String> all = new TreeMap<>();
        all.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        all.put("HOME", HOME);
        all.put("PWD", body.workingDirectory());
        all.put("HOSTNAME", hostName);
        all.put("USER", USER);
        all.put("LOGNAME", USER);
        all.put("LANG", "en_US.UTF-8");
        all.putAll(overrides);
        SimThread.simulate(() -> {
            Secrets.keepReadable(hostName);
            overrides.forEach(Secrets::learnSetting);
        });
        return all;
    }
}
