package dev.ariadne.scenarios.zookeeper;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.scenarios.guest.Guest;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.TestClasses;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A ZooKeeper release from Maven Central, and our clients compiled against it. */
public final class Release {
    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+(-[A-Za-z0-9.-]+)?");

    /**
     * The loaded releases, by version. They are cached because the simulator reuses a program's classes only if it gets
     * the same class loader again.
     */
    private static final Map<String, Release> LOADED = new TreeMap<>();

    private final ClassLoader programs;
    private boolean isWarm;

    private Release(ClassLoader programs) {
        this.programs = programs;
    }

    static void checkVersion(String version) {
        checkArgument(VERSION.matcher(version).matches(), "the version must have the form 3.9.5, not '%s'", version);
    }

    /**
     * Returns the release with the given version, and downloads it if necessary.
     *
     * @throws IOException with a one-line reason, if that fails
     */
    public static Release of(String version) throws IOException {
        checkVersion(version);
        synchronized (LOADED) {
            Release release = LOADED.get(version);
            if (release == null) {
                release = new Release(guest(version).load());
                LOADED.put(version, release);
            }
            return release;
        }
    }

    /** Performs one discarded run before the first real one, so that the JDK completes its one-time initialization. */
    synchronized void warmUp(Runnable run) {
        if (!isWarm) {
            run.run();
            isWarm = true;
        }
    }

    /** Returns the class loader for servers and clients. */
    ClassLoader programs() {
        return programs;
    }

    /** Loads the clients' program for the machines of one run. */
    Class<?> clientProgram(Sim sim) throws ClassNotFoundException {
        Class<?> type = programs.loadClass("zookeeper.Clients");
        TestClasses classes = TestClasses.of(type);
        Simulator.of(sim).atEnd(classes::close);
        return classes.find(type);
    }

    /**
     * Returns the Maven dependencies of a server, excluding the logging libraries, native code and consoles of all
     * releases.
     */
    private static Guest guest(String version) {
        String excluded = Guest.without(
                "ch.qos.logback:*",
                "log4j:*",
                "ch.qos.reload4j:*",
                "org.slf4j:slf4j-log4j12",
                "org.slf4j:slf4j-reload4j",
                "io.netty:netty-transport-native-epoll",
                "io.netty:netty-tcnative-boringssl-static",
                "jline:*");
        return new Guest(
                "zookeeper-" + version,
                "ZooKeeper " + version,
                Guest.dependency("org.apache.zookeeper", "zookeeper", version, excluded)
                        + Guest.dependency("io.dropwizard.metrics", "metrics-core", "4.1.12.1", "")
                        + Guest.dependency("org.xerial.snappy", "snappy-java", "1.1.10.5", "")
                        + Guest.dependency("org.slf4j", "slf4j-api", "1.7.36", "")
                        + Guest.dependency("org.slf4j", "slf4j-simple", "1.7.36", ""),
                List.of("/zookeeper/Clients.java"));
    }
}
