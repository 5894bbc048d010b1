package dev.ariadne.sim.junit;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Under a debugger, prepares the copy of a test class that the simulation runs before JUnit prepares its own. {@code jdb} binds a breakpoint to the
 * first class of a name that the JVM prepares, whereas an IDE binds it to all of them. The JUnit launcher finds this listener as a service.
 */
@Internal
public final class MachineCopyFirst implements LauncherDiscoveryListener {
    /** Matches the descriptors of the methods of {@code Sim} that add a machine, whose result a test need not use. */
    private static final Pattern MACHINE_CALLS = Pattern.compile(
            "ariadne/sim/(machine/|harness/Client)|\\(Ljava/util/concurrent/Callable;\\)Ljava/lang/Object;");

    /** Called by the service loader. */
    public MachineCopyFirst() {}

    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        if (!Jdwp.isActive()) {
            return;
        }
        Options options = new Options(request.getConfigurationParameters()::get);
        boolean isReplay = options.get(SimOption.SEED)
                .or(() -> options.get(SimOption.PLAN))
                .isPresent();
        Stream.concat(
                        request.getSelectorsByType(ClassSelector.class).stream().map(ClassSelector::getClassName),
                        request.getSelectorsByType(MethodSelector.class).stream()
                                .map(MethodSelector::getClassName))
                .distinct()
                .forEach(name -> prepare(name, isReplay));
    }

    /** Reads the class file instead of the annotations, because reflection would prepare JUnit's copy. */
    private static void prepare(String name, boolean isReplay) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (InputStream in = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
            String file = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            boolean isOnMachine = mentions(file, OnMachine.class);
            // The ordinary tests of a class run in JUnit's copy, and need its breakpoints.
            boolean isSimTest =
                    mentions(file, SimTest.class) && (isReplay || !file.contains("Lorg/junit/jupiter/api/Test;"));
            if (!isOnMachine && !isSimTest) {
                return;
            }
            Class<?> type = Class.forName(name, false, loader);
            if ((isOnMachine
                            || TestClasses.useMachines(type)
                            || MACHINE_CALLS.matcher(file).find())
                    && Agent.tryInstall()) {
                try (TestClasses classes = TestClasses.of(type, file.contains("interleaveFields"))) {
                    var unused = classes.find(type).getDeclaredConstructors();
                }
            }
        } catch (IOException | ClassNotFoundException | LinkageError e) {
            // JUnit or the first run reports a class that cannot be loaded.
        }
    }

    private static boolean mentions(String file, Class<?> annotation) {
        return file.contains(annotation.descriptorString());
    }
}
