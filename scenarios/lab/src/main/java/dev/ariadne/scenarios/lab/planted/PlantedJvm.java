package dev.ariadne.scenarios.lab.planted;

import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.engine.run.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs this program in a separate JVM, with patched classes at the front of its class path.
 *
 * @param label the prefix of its progress lines
 * @param classes the folders of the patched classes
 * @param options further options of the JVM
 */
record PlantedJvm(String label, List<Path> classes, List<String> options) {
    PlantedJvm {
        classes = List.copyOf(classes);
    }

    /** Plants a bug in a copy of the sources. */
    static PlantedJvm of(PlantedBug bug, Checkout checkout) throws IOException {
        return new PlantedJvm(
                bug.name(), checkout.plant(bug), bug.runsOnMachines() ? Launcher.MACHINE_OPTIONS : List.of());
    }

    /**
     * Runs one command to completion. If this JVM ends first, the other one is ended too.
     *
     * @param onLine receives every line of output
     * @return the exit code
     */
    int run(List<String> arguments, Consumer<String> onLine) throws IOException {
        List<String> all = new ArrayList<>(options);
        all.add("-Dariadne.terminal=" + Boolean.getBoolean("ariadne.terminal"));
        all.add("-Dariadne.label=" + label + ": ");
        Process process =
                Launcher.startJvm(ChildJvm.OWN_HOME, all, Checkout.classPath(classes), Launcher.MAIN_CLASS, arguments);
        try (BufferedReader said = process.inputReader()) {
            said.lines().forEach(onLine);
        }
        return Checkout.exitOf(process);
    }
}
