package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Activity;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks the files of one machine whose old contents the program has discarded. A trace does not show when a file is closed. A replacement therefore
 * counts as complete when the file has reached its previous length, or when the writing thread has continued with a network call.
 */
final class FileReplacements {
    private static final class File {
        long length;
        long previousLength;
        boolean wasDiscarded;
        boolean isIncomplete;
        String writer = "";
    }

    private final Disruptions disruptions;
    private final Map<String, File> files = new LinkedHashMap<>();

    FileReplacements(Disruptions disruptions) {
        this.disruptions = disruptions;
    }

    void add(Activity step) {
        if (step.kind() == Activity.Kind.TRUNCATE || step.kind() == Activity.Kind.DELETE) {
            File file = file(step.target());
            file.previousLength = file.length;
            file.length = step.position();
            file.wasDiscarded = true;
            file.isIncomplete = true;
            file.writer = "";
        } else if (step.kind() == Activity.Kind.WRITE && disruptions.hasInterrupted(step)) {
            File file = file(step.target());
            file.isIncomplete = file.wasDiscarded;
        } else if (step.kind() == Activity.Kind.WRITE) {
            File file = file(step.target());
            file.length = Math.max(file.length, step.position() + step.bytes());
            file.isIncomplete &= file.length < file.previousLength;
            file.writer = step.origin().thread();
        } else if (step.kind() == Activity.Kind.RENAME && !disruptions.hasInterrupted(step)) {
            files.remove(step.text());
        } else if (step.kind().category() == Activity.Category.NETWORK
                && !step.origin().thread().isEmpty()) {
            files.values()
                    .forEach(file -> file.isIncomplete &=
                            !file.writer.equals(step.origin().thread()));
        }
    }

    private File file(String path) {
        return files.computeIfAbsent(path, any -> new File());
    }

    boolean mayBeIncomplete(String path) {
        return file(path).isIncomplete;
    }
}
