package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.linux.server.MigrationProgram;
import java.util.List;

/** The instructions for preparing a database. Equal recipes share one prepared cluster. */
public sealed interface Recipe {
    record Scripts(List<String> texts) implements Recipe {}

    record Migration(MigrationProgram program) implements Recipe {}
}
