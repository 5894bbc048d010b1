package dev.ariadne.docker;

import dev.ariadne.sim.containers.Command;

/** A command in a container. The Engine API creates, starts and inspects it in three requests. */
final class Execution {
    private final Container container;
    private final Command command;
    private volatile int exitCode;

    Execution(Container container, Command command) {
        this.container = container;
        this.command = command;
    }

    Command.Result run() {
        container.checkActive();
        Command.Result result = container.execute(command);
        exitCode = result.status();
        return result;
    }

    int exitCode() {
        return exitCode;
    }
}
