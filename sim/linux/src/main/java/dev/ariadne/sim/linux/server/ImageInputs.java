package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.file.FileAccess;
import dev.ariadne.sim.machine.RealInput;
import java.util.List;

/** Makes a run depend on the programs and files that have produced its prepared data, although the run may not use them itself. */
public final class ImageInputs {
    private ImageInputs() {}

    /** Declares a {@link MigrationProgram}, a {@link FileAccess}, or all of them in nested lists. Other objects name no files. */
    public static void declare(Sim user, Object part) {
        ServerHarness run = ServerHarness.of(user);
        if (part instanceof List<?> parts) {
            parts.forEach(each -> declare(user, each));
        } else if (part instanceof MigrationProgram program) {
            program.launch().files().forEach(path -> run.addInputOfImage(new RealInput(RealInput.Extent.TREE, path)));
        } else if (part instanceof FileAccess access) {
            run.addInputOfImage(access.asInput());
        }
    }
}
